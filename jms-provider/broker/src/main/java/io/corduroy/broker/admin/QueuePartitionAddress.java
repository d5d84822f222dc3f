package io.corduroy.broker.admin;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Map;
import java.util.Objects;

/**
 * The extra arguments of an administrative request that addresses one queue or stream partition.
 *
 * @param given whether the request names a queue partition
 * @param layoutId if not empty, the queue partition must belong to this layout
 * @param owner the user of a subscription that is copied to a new queue partition, or empty
 * @param ownTemporary see {@link AdminRequest#OWN_TEMPORARY}
 * @param inbox see {@link AdminRequest#INBOX}; empty for none
 */
record QueuePartitionAddress(
        boolean given, int queuePartition, String layoutId, String owner, boolean ownTemporary, String inbox) {
    QueuePartitionAddress(boolean given, int queuePartition, String layoutId, String owner) {
        this(given, queuePartition, layoutId, owner, false, "");
    }

    /** Removes the address from the arguments of a request. */
    static QueuePartitionAddress takeFrom(Map<String, String> arguments) throws InvalidArgumentException {
        String text = arguments.remove(QueueLayout.QUEUE_PARTITION_ARGUMENT);
        String inbox = Objects.requireNonNullElse(arguments.remove(AdminRequest.INBOX), "");
        if (text == null) {
            return new QueuePartitionAddress(
                    false, 0, "", "", arguments.remove(AdminRequest.OWN_TEMPORARY) != null, inbox);
        }
        if (!text.matches("[0-9]{1,3}(@[0-9a-f]*)?")) {
            throw new InvalidArgumentException("invalid queue or stream partition \"" + text + '"');
        }
        String owner = arguments.remove(AdminColumn.USER.key());
        return new QueuePartitionAddress(
                true,
                Integer.parseInt(text.split("@", -1)[0]),
                QueueLayout.idIn(text),
                owner == null ? "" : owner,
                false,
                inbox);
    }

    boolean matches(Destination destination) {
        return !given
                || (destination.name().queuePartition() == queuePartition
                        && (layoutId.isEmpty()
                                || layoutId.equals(
                                        QueueLayout.idIn(destination.settings().layout()))));
    }
}
