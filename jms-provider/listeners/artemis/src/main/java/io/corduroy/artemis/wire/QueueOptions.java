package io.corduroy.artemis.wire;

import io.corduroy.transport.codec.MalformedFrameException;
import java.util.StringJoiner;

/** Turns the attributes of a new queue into the options of a name. Each is nullable, and older clients omit the last ones. */
final class QueueOptions {
    private final CoreInput in;
    private final StringJoiner changed = new StringJoiner("&");

    QueueOptions(CoreInput in) {
        this.in = in;
    }

    String readRest() throws MalformedFrameException {
        readFlag("exclusive", false);
        readFlag("last-value", false);
        readText("last-value-key");
        readFlag("non-destructive", false);
        readInt("consumers-before-dispatch", 0);
        readLong("delay-before-dispatch", -1);
        readFlag("group-rebalance", false);
        readInt("group-buckets", -1);
        readFlag("auto-delete", false);
        readLong("auto-delete-delay", 0);
        readLong("auto-delete-message-count", 0);
        readText("group-first-key");
        readLong("ring-size", -1);
        readFlag("enabled", true);
        readFlag("group-rebalance-pause-dispatch", false);
        return changed.toString();
    }

    void add(String key, Object value, Object standard) {
        if (!value.equals(standard)) {
            changed.add(key + "=" + value);
        }
    }

    private boolean isPresent() throws MalformedFrameException {
        return in.remaining() > 0 && in.readBoolean();
    }

    void readFlag(String key, boolean standard) throws MalformedFrameException {
        add(key, isPresent() ? in.readBoolean() : standard, standard);
    }

    void readInt(String key, int standard) throws MalformedFrameException {
        add(key, isPresent() ? in.readInt() : standard, standard);
    }

    private void readLong(String key, long standard) throws MalformedFrameException {
        add(key, isPresent() ? in.readLong() : standard, standard);
    }

    /** No such option is supported, so the key is enough for the refusal. */
    private void readText(String key) throws MalformedFrameException {
        if (isPresent()) {
            in.readSized();
            changed.add(key);
        }
    }
}
