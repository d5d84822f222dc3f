package io.corduroy.kafka.api;

import io.corduroy.server.listener.NativeSession;

/**
 * The context of one request.
 *
 * @param version of the request and its response
 * @param clientId the client's {@code client.id}; empty if it has none
 */
public record Call(
        short version,
        String clientId,
        NativeSession session,
        ListenerState listener,
        ConnectionState connection,
        RequestMemory memory,
        FailureLog failures) {}
