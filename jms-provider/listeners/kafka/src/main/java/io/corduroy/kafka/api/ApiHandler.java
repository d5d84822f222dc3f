package io.corduroy.kafka.api;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Serves one API for all connections, on the loop of each. It must not block.
 *
 * @param <Q> the request's class
 */
@FunctionalInterface
public interface ApiHandler<Q> {

    /**
     * Handles a request of an authenticated client. Byte buffers in the request are valid only until this returns.
     *
     * @return completed on the connection's loop. A failure, thrown or returned, becomes the API's error response as
     *     {@link KafkaErrors#of(Throwable)} maps it
     */
    CompletableFuture<? extends ApiMessage> handle(Call call, Q request);
}
