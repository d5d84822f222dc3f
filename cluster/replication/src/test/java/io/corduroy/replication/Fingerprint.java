package io.corduroy.replication;

import io.corduroy.log.LogConfig;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A hash of everything reachable from an object, to distinguish states. New fields of a replica or log are included
 * automatically, unless they are excluded here.
 */
record Fingerprint(long high, long low) {

    /** What stays the same as long as a search lasts, and files, which are looked at as bytes. */
    private static final List<Class<?>> CONSTANT =
            List.of(SafetyRules.class, ReplicaConfig.class, LogConfig.class, NodeEnvironment.class, Storage.class);

    /** Fields that no decision depends on. */
    private static final Set<String> IDLE = Set.of(
            // What is in memory is on the disk too, or on its way there: it is only found sooner.
            "io.corduroy.log.LogReader.cache",
            "io.corduroy.log.LogReader.decoded",
            "io.corduroy.log.LiveRecords.cache",
            "io.corduroy.log.LogTail.cache",
            "io.corduroy.log.SegmentMaintenance.cache",
            // Room for the next batch; LoneNode sees to it that none is open.
            "io.corduroy.log.LogTail.draft",
            // Files that are open.
            "io.corduroy.log.SegmentFile.opened",
            "io.corduroy.log.SegmentFile.replaced",
            "io.corduroy.log.LogReader.handles",
            // They keep apart what the search keeps apart itself.
            "io.corduroy.replication.SimulatedNode.incarnation",
            "io.corduroy.replication.SimulatedNode.savedByNs");

    private static final Map<Class<?>, List<Field>> FIELDS = new HashMap<>();

    static Fingerprint of(Object thing) {
        Walk walk = new Walk();
        walk.visit(thing);
        return walk.end();
    }

    private static List<Field> fieldsOf(Class<?> type) {
        return FIELDS.computeIfAbsent(type, key -> {
            List<Field> fields = new ArrayList<>();
            for (Field field : key.getDeclaredFields()) {
                boolean counts = !Modifier.isStatic(field.getModifiers())
                        && !IDLE.contains(key.getName() + "." + field.getName())
                        && CONSTANT.stream().noneMatch(constant -> constant.isAssignableFrom(field.getType()));
                if (counts) {
                    field.setAccessible(true);
                    fields.add(field);
                }
            }
            return fields;
        });
    }

    /** A way through everything, which notes what it finds. */
    private static final class Walk {
        private final IdentityHashMap<Object, Integer> met = new IdentityHashMap<>();
        private byte[] notes = new byte[4096];
        private int length;

        void visit(@Nullable Object thing) {
            if (thing == null) {
                note(-1);
            } else if (thing instanceof Long || thing instanceof Integer) {
                note(((Number) thing).longValue());
            } else if (thing instanceof String || thing instanceof Boolean || thing instanceof Enum) {
                note(thing.toString());
            } else if (thing instanceof Collection<?> things) {
                note(things.size());
                things.forEach(this::visit);
            } else if (thing instanceof Map<?, ?> map) {
                visit(map.keySet());
                visit(map.values());
            } else if (thing instanceof RecordBatch batch) {
                note(batch.bytes());
            } else if (thing instanceof SimulatedDisk disk) {
                disk.files().forEach(path -> noteFile(path, disk.bytes(path)));
            } else if (!thing.getClass().getName().startsWith("io.corduroy.")
                    || thing.getClass().isHidden()) {
                throw new IllegalStateException("say here how to look at a " + thing.getClass());
            } else {
                visitFields(thing);
            }
        }

        private void visitFields(Object thing) {
            if (!thing.getClass().isRecord()) {
                Integer before = met.putIfAbsent(thing, met.size());
                note(before == null ? met.size() : before);
                if (before != null) {
                    return;
                }
            }
            note(thing.getClass().getName().hashCode());
            for (Field field : fieldsOf(thing.getClass())) {
                visit(field, thing);
            }
        }

        private void visit(Field field, Object of) {
            try {
                Class<?> type = field.getType();
                if (type == boolean.class) {
                    note(field.getBoolean(of) ? 1 : 0);
                } else if (type == long.class || type == int.class) {
                    note(field.getLong(of));
                } else {
                    visit(field.get(of));
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }

        /** Files are prepared full of zeros. */
        private void noteFile(String path, byte[] bytes) {
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] == 0) {
                end--;
            }
            note(path);
            note(bytes.length);
            note(ByteBuffer.wrap(bytes, 0, end));
        }

        private void note(String text) {
            note(text.length());
            for (int i = 0; i < text.length(); i++) {
                reserve(1);
                notes[length++] = (byte) text.charAt(i);
            }
        }

        private void note(ByteBuffer bytes) {
            int count = bytes.remaining();
            note(count);
            reserve(count);
            bytes.get(notes, length, count);
            length += count;
        }

        private void note(long number) {
            reserve(Long.BYTES);
            for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
                notes[length++] = (byte) (number >>> shift);
            }
        }

        private void reserve(int count) {
            if (length + count > notes.length) {
                notes = Arrays.copyOf(notes, Math.max(length + count, 2 * notes.length));
            }
        }

        Fingerprint end() {
            try {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                digest.update(notes, 0, length);
                ByteBuffer hash = ByteBuffer.wrap(digest.digest());
                return new Fingerprint(hash.getLong(), hash.getLong());
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
