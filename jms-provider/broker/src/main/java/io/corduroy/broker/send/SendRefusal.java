package io.corduroy.broker.send;

import io.corduroy.protocol.value.ErrorCode;

/** Why a send, a chunk or a batch is rejected. */
record SendRefusal(ErrorCode code, String text) {}
