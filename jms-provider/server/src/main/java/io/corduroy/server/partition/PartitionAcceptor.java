package io.corduroy.server.partition;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.transport.loop.Loop;

/** A partition's request handler, as client connections see it. Call its methods on its {@link #loop()} only. */
public interface PartitionAcceptor {

    /** The number of the partition. */
    int number();

    /** The loop that owns it. */
    Loop loop();

    /** Attaches a client; precedes all other calls for it. */
    void connect(ClientLogin client, ClientPort port);

    /**
     * A client's command.
     *
     * @param command its payloads need not outlive this call
     */
    void execute(ClientInstanceId client, ClientFrame.Command command);

    /** The client's link is writable again. */
    void onWritable(ClientInstanceId client);

    /**
     * Detaches a client.
     *
     * @param orderly it sent Bye and will not return; {@link ClientPort#onFarewell} follows once its commands are done
     */
    void disconnect(ClientInstanceId client, ClientPort port, boolean orderly);
}
