package io.corduroy.log;

import java.io.IOException;

/** Turns a batch whose records are stored in a compact form into the one that readers need. Any thread. */
public interface BatchDecoder {

    /** About how much heap the result takes. */
    int decodedBytes(RecordBatch stored);

    /** Builds the result with {@link DecodedBatch}. */
    RecordBatch decode(RecordBatch stored) throws IOException;
}
