package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.DestinationName;
import java.util.Optional;

/** Decides which names are taken literally although they have the syntax of Classic or Artemis. */
record LiteralNames(BrokerCatalog catalog, NameRules rules) {
    private static final String LITERAL =
            "is taken literally; set the URL option routing=true to interpret it as ActiveMQ Classic"
                    + " or Artemis does, or routing=false to silence this warning";
    static final String STORED =
            "is taken literally because it is stored under this name; drain and delete it to have the name interpreted";

    /** Whether a name is to be interpreted; warns if only the option is missing. */
    boolean interprets(DestinationName name) {
        if (rules.silent() || !ForeignName.isForeign(name)) {
            return false;
        }
        if (!rules.interprets()) {
            NameProblems.warn(
                    name,
                    name.name().contains(StreamOptions.MARK) ? "is taken literally: " + StreamOptions.USAGE : LITERAL);
        }
        return rules.interprets();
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
