package io.corduroy.protocol.frame;

import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendChunk;
import java.nio.ByteBuffer;

/**
 * Copies a command's payload out of the network buffers, so that the command can outlive its handler call. All other
 * fields are immutable.
 */
public final class KeptCommand {

    private KeptCommand() {}

    /**
     * A copy of a command that is safe to retain.
     *
     * @param command its payload must still be valid
     * @return the same instance if it has no payload
     */
    public static Command copyOf(Command command) {
        if (command instanceof Send send) {
            return send.withMessage(copyOf(send.message()));
        }
        if (command instanceof ClientFrame.SendRun run) {
            return new ClientFrame.SendRun(
                    run.sends().stream().map(each -> (Send) copyOf(each)).toList());
        }
        if (command instanceof SendChunk chunk) {
            return new SendChunk(
                    chunk.partition(),
                    chunk.producer(),
                    chunk.sequence(),
                    chunk.chunk(),
                    chunk.persistent(),
                    copyOf(chunk.bytes()));
        }
        if (command instanceof ClientFrame.Append append
                && append.summary().isEmpty()) { // a summarized batch owns its bytes
            return new ClientFrame.Append(
                    append.partition(),
                    append.requestId(),
                    append.destinationId(),
                    append.producerId(),
                    append.producerEpoch(),
                    append.baseSequence(),
                    copyOf(append.messages()),
                    append.resumes(),
                    append.transactional(),
                    append.producedBytes(),
                    append.kafkaBatch().map(KeptCommand::copyOf),
                    append.summary(),
                    append.defaultMaxBytes());
        }
        if (command instanceof ClientFrame.GroupCall call) {
            return new ClientFrame.GroupCall(call.partition(), call.requestId(), copyOf(call.request()));
        }
        if (command instanceof ClientFrame.TransactionCall call) {
            return new ClientFrame.TransactionCall(call.partition(), call.requestId(), copyOf(call.request()));
        }
        return command;
    }

    private static ByteBuffer copyOf(ByteBuffer bytes) {
        ByteBuffer copy = ByteBuffer.allocate(bytes.remaining());
        copy.put(copy.position(), bytes, bytes.position(), bytes.remaining());
        return copy;
    }
}
