package io.corduroy.broker.admin;

import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.VerbRules;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.replay.ReplayResponse;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.RowPages;
import io.corduroy.protocol.routing.NamePattern;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An authorized request to a partition: its common arguments, and where the response goes. */
record AdminCall(
        int partition,
        AttachedClient.LinkSide link,
        long requestId,
        AdminRequest request,
        QueuePartitionAddress address,
        Permissions viewer,
        RowPages pages,
        Runnable onEnded) {
    AdminVerb verb() {
        return request.verb();
    }

    ReplayResponse response() {
        return new ReplayResponse(this::respond, this::fail);
    }

    boolean isVisible(Map<String, String> row) {
        return VerbRules.isVisible(viewer, verb(), row);
    }

    void respond(List<Map<String, String>> rows) {
        RowPages.Table table = pages.newTable();
        rows.stream().filter(this::isVisible).forEach(table::add);
        respond(table);
    }

    /** With a table of visible rows. */
    void respond(RowPages.Table table) {
        onEnded.run();
        table.frames(verb().isReadOnly() && !link.isWritable()).forEach(link::send);
    }

    void fail(ErrorCode code, String text) {
        onEnded.run();
        link.failed(requestId, code, text);
    }

    /** The partitions of a destination or subscription count as one row. */
    <T> Predicate<T> withinLimit(Function<T, Object> identity) {
        Set<Object> seen = new HashSet<>();
        return each -> {
            seen.add(identity.apply(each));
            return seen.size() <= request.limit();
        };
    }

    NamePattern pattern() {
        return NamePattern.of(request.text(AdminArgument.PATTERN).orElse("*"));
    }

    @Nullable
    Selector selector() throws RequestRefused {
        String text = request.text(AdminArgument.SELECTOR).orElse("");
        try {
            return text.isEmpty() ? null : Selector.parse(text);
        } catch (SelectorException e) {
            throw new RequestRefused(ErrorCode.INVALID_SELECTOR, String.valueOf(e.getMessage()));
        }
    }
}
