package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import java.util.List;

/**
 * What may have missed messages on one log partition, while the connection was interrupted or a stream reader was behind.
 *
 * @param subscribers the consumers whose non-durable subscription has ended and begun again, or the reader
 * @param temporaryQueues the client's temporary queues that were deleted and created again
 * @param cause what happened, for an error message
 */
public record Gap(List<ConsumerSpec> subscribers, List<DestinationName> temporaryQueues, String cause) {}
