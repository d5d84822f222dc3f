package io.corduroy.server.mirror;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import java.util.Optional;

/** What a mirror opens its logs with: the same as the server that it may become. */
public record LogSettings(
        LogConfig durable, LogConfig transients, BrokerConfig broker, Optional<KafkaBatchDecoder> kafkaDecoder) {}
