package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.protocol.frame.ClientFrame;
import java.nio.ByteBuffer;

/** Estimates the heap of commands that wait for their client's sliced work or for an operation. */
public final class CommandSizes {
    private static final int COMMAND_BYTES = 128;

    /** As decoded, and in the sorted copy. */
    private static final int RANGE_BYTES = 64;

    private CommandSizes() {}

    /** Counts a command that is unfinished, or waits for one that is. */
    public static void retainIfBusy(AttachedClient client, ClientFrame.Command command) {
        if (!client.work.isIdle()) {
            client.work.retain(heapBytes(command));
        }
    }

    static long heapBytes(ClientFrame.Command command) {
        return COMMAND_BYTES + contentBytes(command);
    }

    /** The heap of a command's ranges, texts and messages. */
    static long contentBytes(ClientFrame.Command command) {
        return (long) RANGE_BYTES * rangeCount(command) + payloadBytes(command);
    }

    private static int rangeCount(ClientFrame.Command command) {
        if (command instanceof ClientFrame.Acknowledge acknowledge) {
            return acknowledge.ranges().size();
        } else if (command instanceof ClientFrame.Release release) {
            return release.ranges().size();
        } else if (command instanceof ClientFrame.Processing processing) {
            return processing.ranges().size();
        } else if (command instanceof ClientFrame.CloseConsumer close) {
            return close.kept().size();
        }
        return command instanceof ClientFrame.OpenConsumer open ? open.held().size() : 0;
    }

    /** The bytes of the messages that a command sends. */
    static int messageBytes(ClientFrame.Command command) {
        if (command instanceof ClientFrame.Send send) {
            return send.message().remaining();
        } else if (command instanceof ClientFrame.SendChunk chunk) {
            return chunk.bytes().remaining();
        }
        return command instanceof ClientFrame.Append append
                ? append.messageBytes()
                        + append.kafkaBatch().map(ByteBuffer::remaining).orElse(0)
                : 0;
    }

    private static int payloadBytes(ClientFrame.Command command) {
        if (command instanceof ClientFrame.Admin admin) {
            return 2
                    * admin.arguments().values().stream()
                            .mapToInt(String::length)
                            .sum();
        } else if (command instanceof ClientFrame.OpenConsumer open) {
            return 2 * open.selector().length();
        } else if (command instanceof ClientFrame.TransactionCall call) {
            return call.request().remaining();
        }
        return command instanceof ClientFrame.GroupCall call ? call.request().remaining() : messageBytes(command);
    }
}
