package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.DestinationName;
import java.util.Optional;

/** Decides which names are taken literally although they have the syntax of Classic or Artemis. */
record LiteralNames(BrokerCatalog catalog, NameRules rules) {
    static final String STORED =
            "is taken literally because it is stored under this name; drain and delete it to have the name interpreted";

    boolean interprets(DestinationName name) {
        return rules.interprets() && ForeignName.isForeign(name);
    }

    /** Whether a name is not interpreted, or stored as it is. */
    void isLiteral(DestinationName name, Completion<Boolean> completion) {
        if (interprets(name)) {
            isStored(name, completion);
        } else {
            completion.onDone(true);
        }
    }

    void isStored(DestinationName name, Completion<Boolean> completion) {
        if (!StreamOptions.areIn(name)
                && ForeignName.sourceOf(name, rules.syntax()).equals(Optional.of(name))) {
            completion.onDone(false);
            return;
        }
        catalog.exists(name, completion.after(stored -> {
            if (stored) {
                NameProblems.warn(name, STORED);
            }
            completion.onDone(stored);
        }));
    }
}
