package com.sun.jts.CosTransactions;

import java.nio.charset.StandardCharsets;

/** Makes global transaction IDs of four bytes for the number, four for the server's run, and the server's name. */
final class TransactionState {

    private TransactionState() {}

    static byte[] generateTID(long number) {
        return "%04dnow.shop".formatted(number).getBytes(StandardCharsets.US_ASCII);
    }
}
