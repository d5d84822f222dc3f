package io.corduroy.http;

import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.access.VerbRules;
import io.corduroy.http.RequestFields.Field;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells callers which operations their own rights rule out. It runs none of them, and so audits nothing. */
record RightsCheck(VerbExecutor commands) {
    static final List<Field> FIELDS = List.of(
            new Field("operation", "string", "Such as queue/delete or message/send."),
            new Field("name", "string", "The destination, subscription or group that it acts on, if any."),
            new Field("kind", "string", "For a send: queue (default) or topic."));
    static final String CHECKS = "checks";
    static final String DENIALS = "denials";
    private static final int MAX_CHECKS = 100;

    Map<String, Object> run(Caller caller, Map<String, ?> body) {
        if (body.size() != 1 || !(body.get(CHECKS) instanceof List<?> checks) || checks.size() > MAX_CHECKS) {
            throw ApiException.invalid("give only \"checks\", an array of up to " + MAX_CHECKS + " objects");
        }
        Permissions user = commands.authorizeLocalRead(caller, "session.check", any -> Optional.empty());
        List<String> denials =
                checks.stream().map(check -> denial(user, check).orElse("")).toList();
        return Json.object(DENIALS, denials);
    }

    private static Optional<String> denial(Permissions user, Object given) {
        RequestFields check = new RequestFields(given instanceof Map<?, ?> members ? members : Map.of(), FIELDS);
        String key = check.text("operation").orElse("").replace('/', '.');
        if (key.equals("message.send")) {
            return user.denial(Right.SEND, check.destination());
        }
        AdminVerb verb = AdminVerb.find(key)
                .orElseThrow(
                        () -> ApiException.invalid("each check needs an \"operation\": a command or message/send"));
        return VerbRules.denialOfAny(
                user, verb, check.text("name").isPresent() ? check.destination().name() : "");
    }
}
