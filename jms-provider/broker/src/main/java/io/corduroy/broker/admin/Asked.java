package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.replay.Response;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An authorized request to a partition: its common arguments, and where the response goes. */
record Asked(
        int partition,
        AttachedClient.LinkSide link,
        long requestId,
        AdminRequest request,
        ShareAddress address,
        UnaryOperator<List<Map<String, String>>> filter) {
    AdminVerb verb() {
        return request.verb();
    }

    Response response() {
        return new Response(verb(), this::answer, (code, text) -> link.failed(requestId, code, text));
    }

    void answer(List<Map<String, String>> rows) {
        link.send(new ServerFrame.Rows(partition, requestId, filter.apply(rows)));
    }

    /** The shares of a destination or subscription count as one row. */
    <T> Predicate<T> withinLimit(Function<T, Object> identity) {
        Set<Object> seen = new HashSet<>();
        return each -> {
            seen.add(identity.apply(each));
            return seen.size() <= limit();
        };
    }

    long limit() {
        return request.count(AdminArgument.LIMIT).orElse(Long.MAX_VALUE);
    }

    Pattern pattern() {
        String glob = request.text(AdminArgument.PATTERN).orElse("*");
        StringBuilder regex = new StringBuilder();
        for (String literal : glob.split("\\*", -1)) {
            regex.append(regex.isEmpty() ? "" : ".*").append(Pattern.quote(literal));
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL);
    }

    @Nullable
    Selector selector() throws Refused {
        String text = request.text(AdminArgument.SELECTOR).orElse("");
        try {
            return text.isEmpty() ? null : Selector.parse(text);
        } catch (SelectorException e) {
            throw new Refused(ErrorCode.INVALID_SELECTOR, String.valueOf(e.getMessage()));
        }
    }
}
