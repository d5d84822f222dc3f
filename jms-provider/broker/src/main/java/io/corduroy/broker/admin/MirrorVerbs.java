package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.storage.MirrorContacts;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.frame.Row;
import java.util.List;
import java.util.Map;

/** Lists and forgets mirrors. Every cut includes partition 1, so that responds for all. */
record MirrorVerbs(int partition, Journal journal, MirrorContacts contacts) {
    void list(AdminCall call) {
        call.respond(
                partition == 1
                        ? contacts.list(journal.nowMs()).stream()
                                .map(MirrorVerbs::row)
                                .toList()
                        : List.of());
    }

    private static Map<String, String> row(MirrorContacts.Status mirror) {
        return new Row(AdminVerb.MIRROR_LIST)
                .set(AdminColumn.MIRROR, mirror.id())
                .set(AdminColumn.CUT_AGE_MS, mirror.lagMs())
                .set(AdminColumn.LAST_CONTACT_MS, mirror.silentMs())
                .set(AdminColumn.COPYING, mirror.copying());
    }

    void forget(AdminCall call) throws RequestRefused {
        String id = call.request().required(AdminArgument.MIRROR);
        if (!contacts.forget(id) && partition == 1) {
            throw RequestRefused.invalid("unknown mirror \"" + id + "\"; see \"corduroy mirror list\"");
        }
        journal.whenApplied(() -> call.respond(List.of()));
    }
}
