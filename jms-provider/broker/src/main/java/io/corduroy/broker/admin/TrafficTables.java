package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.ClientTraffic;
import io.corduroy.broker.attachment.RateMeter;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.Row;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The producers of one partition and the rates of its users, as rows that are added to those of the other partitions. */
record TrafficTables(PartitionState state, Journal journal, AttachedClients clients, ClientTables clientTables) {
    /** Long client IDs are cut, because a client has a row for each destination, and each row repeats the ID. */
    private static final int MAX_CLIENT_ID_LENGTH = 200;

    /** @param client null for the departed clients of the user */
    record Sender(@Nullable AttachedClient client, String user, ClientTraffic traffic) {}

    record Producer(Sender sender, Destination destination, RateMeter sent) {}

    private void forEachSender(AdminRequest request, Consumer<Sender> action) {
        for (AttachedClient client : clientTables.selected(request)) {
            if (client.hasTraffic()) {
                action.accept(new Sender(client, client.info.user(), client.traffic()));
            }
        }
        if (request.text(AdminArgument.CONNECTION).isEmpty()) {
            clients.traffic().forEachDeparted((user, traffic) -> action.accept(new Sender(null, user, traffic)));
        }
    }

    ListSource<Producer> producers(AdminRequest request) {
        Consumer<Consumer<Producer>> producers = action -> forEachSender(
                request,
                sender -> sender.traffic().targets.forEach(target -> {
                    Destination destination = state.destination(target.destinationId());
                    if (destination != null) {
                        action.accept(new Producer(sender, destination, target.sent()));
                    }
                }));
        return new ListSource<>(
                        producers, each -> each.destination().name().name(), each -> Optional.of(producer(each)))
                .unlimited();
    }

    private Map<String, String> producer(Producer producer) {
        AttachedClient client = producer.sender().client();
        Row row = new Row(AdminVerb.PRODUCER_LIST);
        row.set(AdminColumn.NAME, producer.destination().name().name());
        row.set(AdminColumn.KIND, AdminTables.kind(producer.destination().name().kind()));
        row.set(AdminColumn.USER, producer.sender().user());
        row.set(AdminColumn.STATUS, client == null ? "closed" : client.connected ? "connected" : "reconnecting");
        if (client != null) {
            row.set(AdminColumn.CONNECTION, client.instance.toString());
            String id = client.info.clientId();
            row.set(
                    AdminColumn.CLIENT_ID,
                    id.length() > MAX_CLIENT_ID_LENGTH
                            ? id.substring(0, id.offsetByCodePoints(0, MAX_CLIENT_ID_LENGTH / 2)) + "..."
                            : id);
        }
        row.set(AdminColumn.SENT, producer.sent().total());
        row.set(AdminColumn.SEND_RATE, rate(producer.sent(), journal.nowMs()));
        row.set(
                AdminColumn.IDLE_MS,
                Math.max(0, journal.nowMs() - producer.sent().lastMs()));
        return row;
    }

    /** A row per sender; those of a user are merged later. */
    ListSource<Sender> users(AdminRequest request) {
        return new ListSource<Sender>(action -> forEachSender(request, action), Sender::user, this::rates)
                .countedBy(Sender::user);
    }

    private Optional<Map<String, String>> rates(Sender sender) {
        Row row = new Row(AdminVerb.CONNECTION_RATES).set(AdminColumn.USER, sender.user());
        setTraffic(row, sender.traffic(), journal.nowMs());
        return Optional.of(row);
    }

    static void setTraffic(Row row, ClientTraffic traffic, long nowMs) {
        row.set(AdminColumn.SENT, traffic.sent.total());
        row.set(AdminColumn.ACKNOWLEDGED, traffic.acknowledged.total());
        row.set(AdminColumn.SEND_RATE, rate(traffic.sent, nowMs));
        row.set(AdminColumn.ACK_RATE, rate(traffic.acknowledged, nowMs));
    }

    private static String rate(RateMeter meter, long nowMs) {
        return AdminColumn.formatRate(meter.perSecond(nowMs));
    }
}
