package io.corduroy.broker.admin;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.destination.Deletions;
import io.corduroy.broker.destination.LayoutFence;
import io.corduroy.broker.destination.Outboxes;
import io.corduroy.broker.destination.Placement;
import io.corduroy.broker.destination.Quotas;

/** The components through which verbs read and change destinations and their messages. */
public record DestinationParts(
        Dispatcher dispatcher,
        DeliveryPort port,
        AdminTables tables,
        Placement placement,
        Deletions deletions,
        LayoutFence fence,
        Outboxes outboxes,
        Quotas quotas,
        RuleDifferences rules) {}
