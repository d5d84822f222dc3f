package io.corduroy.stomp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Responds to frames in their order, so that a receipt also confirms the sends before it. A failure ends the connection. */
final class StompReceiptWriter {
    private final class Response implements Completion<Nothing> {
        final @Nullable String receipt;

        @Nullable
        Failure failure;

        boolean finished;

        /** Whether it counts as an open resource. */
        boolean excessive;

        Response(@Nullable String receipt) {
            this.receipt = receipt;
        }

        @Override
        public void onDone(Nothing done) {
            finished = true;
            respond();
        }

        @Override
        public void onFailed(Failure why) {
            failure = why;
            finished = true;
            respond();
            socket.end(Completion.<Nothing>ignored().precededBy(() -> socket.close(why.text())));
        }
    }

    private final ArrayDeque<Response> waiting = new ArrayDeque<>(1);
    private final StompSocket socket;
    private final GatewayConnection connection;

    StompReceiptWriter(StompSocket socket, GatewayConnection connection) {
        this.socket = socket;
        this.connection = connection;
    }

    /** Call when nothing can keep the result from being completed. */
    Completion<Nothing> of(StompFrame frame) {
        return add(frame);
    }

    /** For a call that may step aside. Its response then takes its turn when it is known, and the later ones do not wait. */
    void submitSlow(StompFrame frame, Consumer<Completion<Nothing>> call) {
        Response response = add(frame);
        boolean[] aside = {false};
        call.accept(response.precededBy(() -> {
            if (aside[0]) {
                waiting.add(response);
            }
        }));
        connection.afterCalls(() -> {
            aside[0] = !response.finished && waiting.remove(response);
            respond();
        });
    }

    private Response add(StompFrame frame) {
        Response response = new Response(frame.headers().get("receipt"));
        waiting.add(response);
        count(response, 1);
        return response;
    }

    /** A slow log delays one response for each unfinished call, and their limit slows the client. Only more are its own excess. */
    private void count(Response response, int sign) {
        response.excessive |= sign > 0 && waiting.size() > 2 * connection.unfinishedCalls() + 1;
        connection.addHandles(sign * (Gateway.handlesOf(response.receipt) - (response.excessive ? 0 : 1)));
    }

    /** For a frame whose failure only causes a redelivery. */
    Completion<Nothing> ifRequested(StompFrame frame) {
        return frame.headers().containsKey("receipt") ? of(frame) : Completion.ignored();
    }

    private void respond() {
        while (!waiting.isEmpty() && waiting.element().finished) {
            Response first = waiting.remove();
            count(first, -1);
            if (first.failure != null) {
                socket.fail(first.failure, first.receipt);
            } else if (first.receipt != null) {
                socket.write(new StompFrame("RECEIPT", Map.of("receipt-id", first.receipt)));
            }
        }
    }
}
