package io.corduroy.client.config;

import io.corduroy.protocol.BooleanText;

/** The URL option {@code routing}: how destination names in Classic or Artemis syntax are treated. */
public enum RoutingMode {
    /** Literal, with a warning. */
    UNSET,
    /** Literal. */
    OFF,
    /** Interpreted. */
    ON;

    static final String OPTION = "routing";

    static RoutingMode of(String value) {
        if (value.isEmpty()) {
            return UNSET;
        }
        return BooleanText.require("option " + OPTION, value) ? ON : OFF;
    }
}
