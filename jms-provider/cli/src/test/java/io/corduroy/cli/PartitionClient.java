package io.corduroy.cli;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.Node;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loop;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Sends administrative requests straight to partitions, past the administration service. */
final class PartitionClient implements LinkHandler<Frame> {
    private final BlockingQueue<Frame> responses = new LinkedBlockingQueue<>();
    private final String user;
    private final Link<Frame> link;
    private final MetadataImage image;

    PartitionClient(Node node, Loop loop, String user) throws InterruptedException {
        this.user = user;
        link = node.connect(loop, this);
        image = ((ServerFrame.Welcome) responses.take()).image();
        for (MetadataImage.PartitionInfo each : image.partitions()) {
            link.send(new ClientFrame.Attach(each.partition(), 1));
            responses.take();
        }
    }

    MetadataImage image() {
        return image;
    }

    Frame send(ClientFrame frame) throws InterruptedException {
        link.send(frame);
        return responses.take();
    }

    Frame ask(AdminRequest request) throws InterruptedException {
        int partition = request.spec()
                .destinationArgument()
                .map(name -> image.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, request.required(name))))
                .orElse(request.spec().isOfCluster() ? 0 : 1);
        link.send(new ClientFrame.Admin(partition, 2, request.verb().key(), request.arguments()));
        return responses.take();
    }

    @Override
    public void onOpen(Link<Frame> opened) {
        opened.send(new ClientFrame.Hello(
                ProtocolVersion.OLDEST,
                ProtocolVersion.NEWEST,
                new ClientInstanceId(1, user.hashCode()),
                "",
                user,
                SecuredNode.PASSWORD,
                0,
                false,
                "test"));
    }

    @Override
    public void onFrame(Link<Frame> from, Frame frame) {
        if (frame instanceof ServerFrame.Welcome
                || frame instanceof ServerFrame.Refused
                || frame instanceof ServerFrame.Attached
                || frame instanceof ServerFrame.Done
                || frame instanceof ServerFrame.Rows
                || frame instanceof ServerFrame.Failed) {
            responses.add(frame);
        }
    }

    @Override
    public void onClosed(Link<Frame> from, CloseReason reason) {
        responses.add(new ServerFrame.Refused(ErrorCode.INTERNAL, reason.text()));
    }
}
