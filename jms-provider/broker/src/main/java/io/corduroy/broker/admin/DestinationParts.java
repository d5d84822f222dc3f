package io.corduroy.broker.admin;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.destination.AdmissionControl;
import io.corduroy.broker.destination.DestinationDeleter;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.destination.LayoutFence;
import io.corduroy.broker.destination.OutboxMover;

/** The components through which verbs read and change destinations and their messages. */
public record DestinationParts(
        Dispatcher dispatcher,
        DeliveryPort port,
        AdminTables tables,
        DestinationPlacement placement,
        DestinationDeleter deletions,
        LayoutFence fence,
        OutboxMover outboxes,
        AdmissionControl quotas,
        RuleDifferences rules) {}
