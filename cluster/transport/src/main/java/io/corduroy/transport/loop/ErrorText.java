package io.corduroy.transport.loop;

import java.util.regex.Pattern;

/** Turns an exception of a socket or of TLS into text for an operator. */
public final class ErrorText {

    private static final Pattern SYSTEM_CALL =
            Pattern.compile("^\\w+\\(\\.\\.\\) failed(?: with error\\(-?\\d+\\))?: ");

    private ErrorText() {}

    /** An exception's message, with its cause's where that one says more, as TLS exceptions' do. */
    public static String of(Throwable thrown) {
        String message =
                withoutCall(thrown.getMessage() == null ? thrown.getClass().getSimpleName() : thrown.getMessage());
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String rootMessage = root.getMessage() == null ? "" : withoutCall(root.getMessage());
        return message.contains(rootMessage) ? message : message + ": " + rootMessage;
    }

    /** epoll's messages begin with the name of the call that failed and its number. */
    private static String withoutCall(String message) {
        return SYSTEM_CALL.matcher(message).replaceFirst("");
    }
}
