package io.corduroy.gateway;

import io.corduroy.client.engine.ClientEngine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/** Engine sessions, reused so that their producers stay open. They end with the connection. */
final class SessionPool {
    /** A session, and the last sequence that it has sent to each log partition. */
    record Session(int id, Map<Integer, Long> sequences) {}

    final List<Session> all = new ArrayList<>(0);
    private final ArrayDeque<Session> free = new ArrayDeque<>(1);
    private final ClientEngine engine;
    private final IntSupplier ids;

    SessionPool(ClientEngine engine, IntSupplier ids) {
        this.engine = engine;
        this.ids = ids;
    }

    Session take() {
        Session session = free.poll();
        if (session == null) {
            session = new Session(ids.getAsInt(), new HashMap<>());
            engine.openSession(session.id());
            all.add(session);
        }
        return session;
    }

    void give(Session session) {
        free.push(session);
    }
}
