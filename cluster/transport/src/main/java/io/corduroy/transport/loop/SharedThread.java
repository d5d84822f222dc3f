package io.corduroy.transport.loop;

import io.netty.util.concurrent.FastThreadLocalThread;
import java.security.AccessController;
import java.security.PrivilegedAction;

/**
 * Creates threads that all applications in this process share. A plain thread retains its creator's class loaders,
 * which on an application server would keep the first application to connect from being unloaded.
 */
public final class SharedThread {

    private SharedThread() {}

    /** A daemon thread that is not started and knows only the class loader of this library. */
    @SuppressWarnings(
            "removal") // until Java 24 a thread keeps the classes on its maker's stack, unless it is made like this
    public static Thread of(Runnable task, String name) {
        return AccessController.doPrivileged((PrivilegedAction<Thread>) () -> {
            Thread thread = new FastThreadLocalThread(task, name);
            thread.setDaemon(true);
            thread.setContextClassLoader(SharedThread.class.getClassLoader());
            return thread;
        });
    }
}
