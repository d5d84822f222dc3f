package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.codec.FrameCheck;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.FrameVersions;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Failed;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Pending requests by partition: assigns request IDs, queues requests until the partition is attached, and retries
 * them.
 */
final class PendingRequests {

    final BootstrapLink uplink;
    private final NavigableMap<Integer, PartitionAttachment> attachments = new TreeMap<>();
    /** Requests to the cluster (partition 0), which needs no attachment. */
    private final RequestTable ofCluster = new RequestTable();

    private int maxFrameBytes = Integer.MAX_VALUE;

    PendingRequests(BootstrapLink uplink) {
        this.uplink = uplink;
    }

    void onFrameLimit(int bytes) {
        maxFrameBytes = bytes;
    }

    /** The attachment of a partition, created if it is new. */
    PartitionAttachment attachment(int partition) {
        return attachments.computeIfAbsent(partition, PartitionAttachment::new);
    }

    Optional<PartitionAttachment> findAttachment(int partition) {
        return Optional.ofNullable(attachments.get(partition));
    }

    List<PartitionAttachment> attachments() {
        return List.copyOf(attachments.values());
    }

    boolean isLive(int partition) {
        PartitionAttachment attachment = attachments.get(partition);
        return attachment != null && attachment.isLive();
    }

    private RequestTable inFlight(int partition) {
        return partition == 0 ? ofCluster : attachment(partition).inFlight;
    }

    /** Sends a request as soon as its partition is attached. */
    void submit(PendingRequest request) {
        PartitionAttachment attachment = attachment(request.partition());
        if (attachment.isLive()) {
            sendNow(request);
        } else {
            attachment.await(request);
        }
    }

    /** Sends a request on the present link. */
    void sendNow(PendingRequest request) {
        long id = inFlight(request.partition()).add(request);
        Command frame = request.frame(id);
        Optional<String> problem = FrameCheck.problemOf(frame, maxFrameBytes);
        if (problem.isPresent()) {
            inFlight(request.partition()).remove(id);
            request.onFailed(Failure.invalid("request not sent: " + problem.get()));
        } else if (FrameVersions.canSend(frame, uplink.version(request.partition()))) {
            uplink.send(frame);
        } else {
            inFlight(request.partition()).remove(id);
            request.onFailed(Failure.refused(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the request requires protocol version " + frame.sinceVersion() + "; upgrade the server"));
        }
    }

    /** Handles the loss of all links. */
    void onLinkLost() {
        List<Integer> all = new ArrayList<>(attachments.keySet());
        all.add(0);
        onLost(all);
    }

    /** Requeues, drops or fails the requests in flight to lost partitions, by their retry policy. 0 is the cluster. */
    void onLost(Collection<Integer> partitions) {
        List<PendingRequest> lost = new ArrayList<>();
        for (int partition : partitions) {
            List<PendingRequest> again = new ArrayList<>();
            for (PendingRequest request : inFlight(partition).drain()) {
                if (request.repetition() == Repetition.NEVER || request.repetition() == Repetition.FAILS_WITH_LINK) {
                    lost.add(request);
                } else if (request.repetition() != Repetition.PER_LINK) {
                    again.add(request);
                }
            }
            findAttachment(partition).ifPresent(attachment -> attachment.onDetached(again));
        }
        for (PendingRequest request : lost) { // only after all are detached: a callback may submit another request
            request.onFailed(
                    Failure.outcomeUnknown(
                            "the link to the broker was lost before the response arrived; check whether the request took effect before retrying"));
        }
    }

    void failAll(Failure failure) {
        List<PendingRequest> all = new ArrayList<>(ofCluster.drain());
        for (PartitionAttachment attachment : attachments.values()) {
            all.addAll(attachment.inFlight.drain());
            all.addAll(attachment.takeWaiting());
            attachment.onDetached(List.of());
        }
        all.forEach(request -> request.onFailed(failure));
    }

    void onMoreRows(ServerFrame.MoreRows page) {
        inFlight(page.partition()).find(page.requestId()).ifPresent(request -> request.onMoreRows(page.rows()));
    }

    /** Passes a response to its request. */
    void onResponse(long requestId, ServerFrame response) {
        inFlight(response.partition()).remove(requestId).ifPresent(request -> request.onResponse(response));
    }

    /**
     * Passes a rejection to its request.
     *
     * @return false if it is retriable: the partition is then lost, and the request is retried with the others
     */
    boolean onRefusal(Failed refusal) {
        int partition = refusal.partition();
        Optional<PendingRequest> found = inFlight(partition).find(refusal.requestId());
        if (found.isEmpty()) {
            return true;
        }
        PendingRequest request = found.get();
        if (refusal.code().passes() && partition != 0) {
            if (request.repetition() == Repetition.NEVER) { // it certainly had no effect
                inFlight(partition).remove(refusal.requestId());
                attachment(partition).await(request);
            }
            return false;
        }
        inFlight(partition).remove(refusal.requestId());
        if (request.isMoot()) {
            request.onResponse(new ServerFrame.Done(partition, refusal.requestId()));
        } else {
            request.onFailed(Failure.refused(refusal.code(), refusal.text()));
        }
        return true;
    }

    static Failure unexpected(ServerFrame response) {
        return Failure.refused(ErrorCode.PROTOCOL, "the broker responded with an unexpected frame: " + response);
    }
}
