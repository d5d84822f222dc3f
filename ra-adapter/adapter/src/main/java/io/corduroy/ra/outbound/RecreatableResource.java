package io.corduroy.ra.outbound;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A producer, consumer or browser that an application created in a pooled session. If the server switches the session,
 * it is recreated with the same settings on its next use.
 */
final class RecreatableResource {

    /** A recorded call that can be replayed. */
    private interface Call {
        Object on(Object target) throws InvocationTargetException, IllegalAccessException;
    }

    private final SessionLease use;
    private final Call making;

    // Guarded by this
    private final Map<String, Call> settings = new LinkedHashMap<>();
    private Object present;
    private int move;
    private boolean closed;

    RecreatableResource(SessionLease use, Method method, Object @Nullable [] arguments, Object present) {
        this.use = use;
        this.making = session -> method.invoke(session, arguments);
        this.present = present;
        this.move = use.moves();
    }

    /** The object in the current session, recreated if necessary. */
    synchronized Object in(Object session) throws InvocationTargetException, IllegalAccessException {
        int now = use.moves();
        if (move != now && !closed) {
            Object again = making.on(session);
            use.objects.onMade(again);
            for (Call setting : settings.values()) {
                setting.on(again);
            }
            present = again;
            move = now;
        }
        return present;
    }

    synchronized void onCalled(Method method, Object @Nullable [] arguments) {
        if (method.getName().equals("clearProperties")) {
            settings.keySet().removeIf(setting -> setting.startsWith("setProperty "));
        } else if (method.getName().startsWith("set") && arguments != null) {
            String property = arguments.length == 1 ? "" : " " + arguments[0];
            settings.put(method.getName() + property, target -> method.invoke(target, arguments));
        }
    }

    void close() throws Exception {
        Object last;
        synchronized (this) {
            closed = true;
            last = present;
        }
        if (last instanceof AutoCloseable closeable) {
            closeable.close();
            use.objects.onClosed(closeable);
        }
    }

    @Override
    public synchronized String toString() {
        return present.toString();
    }
}
