package io.corduroy.client.message;

import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;

/**
 * Deserialises one object of allow-listed classes, which it finds through the thread's context class loader, as
 * applications in containers need, or else through this library's own.
 */
final class FilteredObjectInputStream extends ObjectInputStream {
    private final ObjectAllowList allowList;
    private final AllocationLimits limits;
    private String rejection = "";

    FilteredObjectInputStream(ByteBuffer bytes, ObjectAllowList allowList) throws IOException {
        super(new ByteBufferInputStream(bytes));
        this.allowList = allowList;
        this.limits = new AllocationLimits(bytes.remaining());
        ObjectInputFilter ofProcess = ObjectInputFilter.Config.getSerialFilter();
        setObjectInputFilter(ofProcess == null ? this::check : ObjectInputFilter.merge(this::check, ofProcess));
    }

    /** Reads the object, and adds the reason to a rejection by the filter. */
    Object readBody() throws IOException, ClassNotFoundException {
        try {
            return readObject();
        } catch (InvalidClassException e) {
            throw rejection.isEmpty() ? e : new IOException(rejection + " (" + e.getMessage() + ")", e);
        }
    }

    private ObjectInputFilter.Status check(ObjectInputFilter.FilterInfo info) {
        if (!limits.admit(info)) {
            rejection = "it is nested too deeply, or declares more elements than its size allows";
            return ObjectInputFilter.Status.REJECTED;
        }
        ObjectInputFilter.Status status = allowList.filter().checkInput(info);
        if (status == ObjectInputFilter.Status.REJECTED) {
            Class<?> type = info.serialClass();
            rejection = type == null || allowList.allows(type.getName())
                    ? "it violates a limit or a module pattern of the option deserialization: " + allowList
                    : notAllowed(type);
        }
        return status;
    }

    private String notAllowed(Class<?> type) {
        if (type.isArray()) {
            return notAllowed(type.getComponentType());
        }
        return "class " + type.getName() + " is not on the allow-list (" + allowList
                + "); if you trust the senders, add the URL option deserialization=" + type.getName();
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
        String name = description.getName();
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        if (context != null) {
            try {
                return Class.forName(name, false, context);
            } catch (ClassNotFoundException e) {
                // A primitive's class, or one that only this library's loader knows.
            }
        }
        return super.resolveClass(description);
    }

    @Override
    protected Class<?> resolveProxyClass(String[] interfaces) throws IOException, ClassNotFoundException {
        if (!allowList.allows(Proxy.class.getName())) {
            throw new InvalidClassException("dynamic proxy: " + notAllowed(Proxy.class));
        }
        return super.resolveProxyClass(interfaces);
    }
}
