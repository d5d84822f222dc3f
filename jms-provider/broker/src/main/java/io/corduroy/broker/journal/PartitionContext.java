package io.corduroy.broker.journal;

import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.state.PartitionState;

/** What most components of a partition need. */
public record PartitionContext(
        int partition, PartitionSettings config, PartitionState state, Journal journal, PartitionEffects shell) {}
