package io.corduroy.kafka.record;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** The content of a record. The buffers are shared, and readers leave their positions alone. */
record KafkaRecord(@Nullable ByteBuffer key, @Nullable ByteBuffer value, List<Header> headers) {}
