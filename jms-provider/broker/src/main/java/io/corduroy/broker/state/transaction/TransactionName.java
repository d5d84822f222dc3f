package io.corduroy.broker.state.transaction;

import io.corduroy.protocol.value.ClientInstanceId;

/**
 * The cluster-wide name of a transaction; never reused.
 *
 * @param instance the client instance
 * @param session number of the session within the instance
 * @param number ascending number within the session
 */
public record TransactionName(ClientInstanceId instance, int session, long number) {}
