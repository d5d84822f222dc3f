package io.corduroy.faults.diary;

import io.corduroy.faults.diary.EventLog.Word;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What an application did as one: a message that was sent, some that were acknowledged, a transaction.
 *
 * @param who the application
 * @param session which of its sessions, from 1
 * @param transacted whether it has effect as a whole or not at all
 * @param sent messages
 * @param received messages, as they came
 * @param askedNs when the call that decides began; 0 if it never did
 * @param endedNs when it returned; 0 if it never did
 * @param outcome as far as the application knows
 */
public record Work(
        String who,
        int session,
        boolean transacted,
        List<String> sent,
        List<Receipt> received,
        long askedNs,
        long endedNs,
        Outcome outcome) {

    /** A message in an application's hands; {@code again}: marked JMSRedelivered. */
    public record Receipt(String message, boolean again, long atNs) {}

    /** Whether it counts. */
    public enum Outcome {
        DONE,
        /** Rolled back, rejected, or never requested. */
        UNDONE,
        /** The call threw, or has not returned. */
        UNKNOWN
    }

    public Work {
        sent = List.copyOf(sent);
        received = List.copyOf(received);
    }

    /** Everything that the diaries of a directory tell. */
    public static List<Work> readAll(Path directory) throws IOException {
        List<Work> all = new ArrayList<>();
        try (DirectoryStream<Path> diaries = Files.newDirectoryStream(directory, "*" + EventLog.SUFFIX)) {
            for (Path each : diaries) {
                String name = each.getFileName().toString();
                String text = Files.readString(each);
                String whole = text.substring(0, text.lastIndexOf('\n') + 1); // the last line may be under way
                all.addAll(read(
                        name.substring(0, name.length() - EventLog.SUFFIX.length()),
                        whole.lines().toList()));
            }
        }
        return all;
    }

    /** What the lines of one diary tell, in order. */
    static List<Work> read(String who, List<String> lines) {
        Reading reading = new Reading(who);
        lines.forEach(reading::next);
        reading.end(0, reading.asked());
        return reading.works;
    }

    /** The state of mind of who reads a diary. */
    private static final class Reading {
        private final String who;
        private final List<Work> works = new ArrayList<>();
        private int session;
        private boolean transacted;
        private final List<String> sent = new ArrayList<>();
        private final List<Receipt> received = new ArrayList<>();
        private long askedNs;

        Reading(String who) {
            this.who = who;
        }

        void next(String line) {
            String[] words = line.split(" ", -1);
            long atNs = Long.parseLong(words[0]);
            switch (Word.valueOf(words[1])) {
                case BEGAN -> {
                    end(0, asked());
                    session++;
                    transacted = words[2].equals("TRANSACTED");
                }
                case RECEIVED -> received.add(new Receipt(words[2], words.length > 3, atNs));
                case SENDING -> sent.add(words[2]);
                case ASKED -> askedNs = atNs;
                case DONE -> end(atNs, Outcome.DONE);
                case UNDONE -> end(atNs, Outcome.UNDONE);
            }
        }

        /** The outcome of work without a recorded end: it has no effect unless it was requested. */
        Outcome asked() {
            return askedNs == 0 ? Outcome.UNDONE : Outcome.UNKNOWN;
        }

        void end(long atNs, Outcome outcome) {
            if (!sent.isEmpty() || !received.isEmpty()) {
                works.add(new Work(who, session, transacted, sent, received, askedNs, atNs, outcome));
            }
            sent.clear();
            received.clear();
            askedNs = 0;
        }
    }
}
