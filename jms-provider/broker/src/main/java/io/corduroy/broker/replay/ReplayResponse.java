package io.corduroy.broker.replay;

import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Receives the result of a request.
 *
 * @param rows receives the rows
 * @param failure receives the error code and text instead
 */
public record ReplayResponse(Consumer<List<Map<String, String>>> rows, BiConsumer<ErrorCode, String> failure) {}
