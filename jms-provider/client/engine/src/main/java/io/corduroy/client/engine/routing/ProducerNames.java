package io.corduroy.client.engine.routing;

import static io.corduroy.client.engine.routing.NameProblems.checking;

import io.corduroy.client.engine.AsyncLoop;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;

/** Decides where a send goes if its name has stream options or the syntax of Classic or Artemis, or may be a temporary one. */
record ProducerNames(BrokerCatalog catalog, LiteralNames literals, QualifiedNames qualified, VirtualBindings bindings) {
    void resolve(DestinationName written, Completion<List<DestinationName>> completion) {
        literals.isStored(written, checking(completion, stored -> {
            if (stored) {
                completion.onDone(List.of(written));
            } else if (StreamOptions.areIn(written)) {
                requireStream(StreamOptions.forProducer(written), completion);
            } else {
                interpret(ForeignName.parse(written, literals.rules().syntax()), completion);
            }
        }));
    }

    /** A name that was passed on as text has lost its kind. It means the temporary destination, unless a lasting one has it. */
    void resolveTemporary(DestinationName written, Completion<List<DestinationName>> completion) {
        DestinationName temporary = TemporaryNames.stored(
                written.kind().isQueue() ? Kind.TEMPORARY_QUEUE : Kind.TEMPORARY_TOPIC, written.name());
        catalog.exists(written, completion.after(lasting -> {
            if (lasting || temporary.name().length() > DestinationName.MAX_NAME_LENGTH) {
                completion.onDone(List.of(written));
            } else {
                catalog.exists(
                        temporary, completion.after(found -> completion.onDone(List.of(found ? temporary : written))));
            }
        }));
    }

    /** Automatic creation would make a plain topic, which could never become the stream. */
    private void requireStream(DestinationName stream, Completion<List<DestinationName>> completion) {
        String advice =
                ForeignName.isForeign(stream) ? StreamOptions.USAGE : "create it with \"corduroy stream create\"";
        catalog.requireTopic(
                stream,
                Completion.of(
                        rows -> completion.onDone(List.of(stream)),
                        failure -> completion.onFailed(
                                failure.code() == ErrorCode.DESTINATION_UNKNOWN
                                        ? Failure.refused(failure.code(), failure.text() + "; " + advice)
                                        : failure)));
    }

    private void interpret(ForeignName name, Completion<List<DestinationName>> completion) throws InvalidNameException {
        name.options().checkForProducer(name.written());
        if (!name.address().isEmpty()) {
            qualified.forProducer(name, completion);
            return;
        }
        if (name.members().stream().anyMatch(member -> ForeignName.isPattern(member, name.syntax()))) {
            throw NameProblems.unsupported(
                    name.written(), "wildcards are for subscribers; send to a destination without one");
        }
        if (name.members().stream().filter(member -> !member.kind().isQueue()).count() > 1) {
            NameProblems.warn(
                    name.written(),
                    "gives a wildcard or list that matches several of its topics one copy per topic, while ActiveMQ"
                            + " Classic drops the repeats with a failover: URL and in a virtual topic's queue;"
                            + " skip a repeated JMSMessageID in such a consumer");
        }

        AsyncLoop.forEach(
                name.members(),
                (member, next) -> bindings.ensureForSend(member, completion, next),
                () -> completion.onDone(name.members()));
    }
}
