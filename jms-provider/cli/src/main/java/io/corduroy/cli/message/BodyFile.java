package io.corduroy.cli.message;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.FileArgument;
import io.corduroy.client.message.CorduroyBytesMessage;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Writes a message's body to a file, so that it is on the disk when the message is acknowledged. */
final class BodyFile {

    private BodyFile() {}

    static void write(Message message, Path file) throws JMSException {
        if (message instanceof ObjectMessage || message instanceof MapMessage || message instanceof StreamMessage) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "--output-file requires a TextMessage or BytesMessage; the message was not acknowledged");
        }
        try {
            if (FileArgument.isStandard(file)) {
                write(message, FileArgument.standardOutput());
                return;
            }
            try (FileOutputStream out = new FileOutputStream(file.toFile())) {
                write(message, out);
                out.getFD().sync();
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, file + " cannot be written: " + e + "; the message was not acknowledged", e);
        }
    }

    private static void write(Message message, OutputStream out) throws JMSException, IOException {
        if (message instanceof BytesMessage bytes) {
            bytes.setObjectProperty(CorduroyBytesMessage.SAVE_STREAM, out);
        } else if (message instanceof TextMessage text && text.getText() != null) {
            out.write(text.getText().getBytes(StandardCharsets.UTF_8));
        }
    }
}
