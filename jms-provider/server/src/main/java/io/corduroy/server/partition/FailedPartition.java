package io.corduroy.server.partition;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;

/** Rejects the commands to a failed partition. */
final class FailedPartition {

    private static final String TEXT =
            "the partition has stopped after a failure; check the server log, then restart the server";

    private FailedPartition() {}

    static void reject(ClientFrame.Command command, ClientPort port) {
        if (command instanceof ClientFrame.Send send) {
            port.send(rejected(send.partition(), send.producer(), send.sequence()));
        } else if (command instanceof ClientFrame.SendRun run) {
            run.sends().forEach(send -> reject(send, port));
        } else if (command instanceof ClientFrame.SendChunk chunk) {
            port.send(rejected(chunk.partition(), chunk.producer(), chunk.sequence()));
        } else if (needsResponse(command)) {
            port.send(
                    new ServerFrame.Failed(command.partition(), command.requestId(), ErrorCode.PARTITION_FAILED, TEXT));
        }
    }

    private static boolean needsResponse(ClientFrame.Command command) {
        return !(command instanceof ClientFrame.Credit
                || command instanceof ClientFrame.Processing
                || command instanceof ClientFrame.Receipt
                || command instanceof ClientFrame.Suspend
                || command instanceof ClientFrame.RoutesForgotten
                || command instanceof ClientFrame.AwaitRoom
                || command instanceof ClientFrame.ExceedLimit);
    }

    private static ServerFrame rejected(int partition, long producer, long sequence) {
        return new ServerFrame.SendRejected(partition, producer, sequence, ErrorCode.PARTITION_FAILED, TEXT);
    }
}
