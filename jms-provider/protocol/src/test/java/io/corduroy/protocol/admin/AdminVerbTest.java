package io.corduroy.protocol.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AdminVerbTest {

    @Test
    void readsTheArgumentsOfACommand() throws InvalidArgumentException {
        AdminRequest move = AdminRequest.parse(
                "message.move", Map.of("from", "DLQ", "to", "orders", "selector", "colour = 'brown'", "limit", "100"));

        assertThat(move.verb()).isEqualTo(AdminVerb.MESSAGE_MOVE);
        assertThat(move.required(AdminArgument.FROM)).isEqualTo("DLQ");
        assertThat(move.text(AdminArgument.SELECTOR)).contains("colour = 'brown'");
        assertThat(move.count(AdminArgument.LIMIT)).hasValue(100);
        assertThat(move.settings()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NODE", "PARTITION"})
    void refusesAnIdThatIsNoInt(AdminArgument argument) {
        for (String value : List.of("99999999999", "3 ")) {
            assertThatThrownBy(() -> argument.check(value)).hasMessageContaining("allowed: a number from 1");
        }
    }

    @Test
    void leavesOutWhatIsOptional() throws InvalidArgumentException {
        AdminRequest delete = AdminRequest.parse(AdminVerb.QUEUE_DELETE, Map.of("name", "orders"));

        assertThat(delete.flag(AdminArgument.FORCE)).isFalse();
        assertThat(delete.count(AdminArgument.LIMIT)).isEmpty();
        assertThatThrownBy(() -> delete.required(AdminArgument.FROM)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void takesTheSettingsOfADestinationAsArguments() throws InvalidArgumentException {
        AdminRequest create = AdminRequest.parse(
                AdminVerb.QUEUE_CREATE, Map.of("name", "orders", "max-deliveries", "3", "exclusive", "true"));

        assertThat(create.settings()).isEqualTo(Map.of("max-deliveries", "3", "exclusive", "true"));
        assertThatThrownBy(() ->
                        AdminRequest.parse(AdminVerb.QUEUE_ALTER, Map.of("name", "orders", "exclusive", "perhaps")))
                .isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining("allowed: true or false");
    }

    @Test
    void saysWhichVerbWasMeant() {
        assertThatThrownBy(() -> AdminRequest.parse("queue.stats", Map.of()))
                .isInstanceOf(InvalidArgumentException.class)
                .hasMessage("administrative command \"queue.stats\" is not known; did you mean \"queue.stat\"?");
    }

    @Test
    void saysWhichArgumentWasMeant() {
        assertThatThrownBy(() ->
                        AdminRequest.parse(AdminVerb.MESSAGE_PURGE, Map.of("name", "orders", "selecter", "a = 1")))
                .isInstanceOf(InvalidArgumentException.class)
                .hasMessage("message.purge has no argument \"selecter\"; did you mean \"selector\"?");
        assertThatThrownBy(() -> AdminRequest.parse(AdminVerb.QUEUE_LIST, Map.of("max-deliveries", "3")))
                .isInstanceOf(InvalidArgumentException.class)
                .hasMessage("queue.list has no argument \"max-deliveries\"; known are pattern, limit");
    }

    @Test
    void saysWhichArgumentIsMissing() {
        assertThatThrownBy(() -> AdminRequest.parse(AdminVerb.MESSAGE_MOVE, Map.of("from", "DLQ")))
                .isInstanceOf(InvalidArgumentException.class)
                .hasMessage(
                        "message.move needs the argument \"to\": Target queue or subscription; messages are appended to it.");
    }

    @Test
    void refusesValuesOutOfTheirRange() {
        for (String limit : List.of("0", "-1", "many", "")) {
            assertThatThrownBy(() -> AdminRequest.parse(AdminVerb.QUEUE_LIST, Map.of("limit", limit)))
                    .isInstanceOf(InvalidArgumentException.class)
                    .hasMessage("argument \"limit\" is \"" + limit + "\"; allowed: a number from 1");
        }
        assertThatThrownBy(() -> AdminRequest.parse(AdminVerb.QUEUE_DELETE, Map.of("name", "")))
                .isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining("1 to 1024 characters");
        assertThatThrownBy(() -> AdminRequest.parse(AdminVerb.QUEUE_DELETE, Map.of("name", "orders", "force", "1")))
                .isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining("true or false");
    }

    @ParameterizedTest
    @EnumSource(AdminVerb.class)
    void everyVerbIsFoundByItsNameAndHasNoNameTwice(AdminVerb verb) throws InvalidArgumentException {
        List<AdminArgument> arguments = new ArrayList<>(VerbSpec.of(verb).required());
        arguments.addAll(VerbSpec.of(verb).optional());

        assertThat(AdminVerb.find(verb.key())).contains(verb);
        assertThat(arguments).doesNotHaveDuplicates();
        assertThat(VerbSpec.of(verb).columns()).doesNotHaveDuplicates();
        assertThat(arguments).extracting(AdminArgument::key).doesNotContainAnyElementsOf(DestinationSetting.keys());
        assertThat(verb.description()).endsWith(".");
    }

    @Test
    void knowsWhichPartitionToAsk() {
        assertThat(VerbSpec.of(AdminVerb.MESSAGE_MOVE).destinationArgument()).contains(AdminArgument.FROM);
        assertThat(VerbSpec.of(AdminVerb.SUBSCRIPTION_STAT).destinationArgument())
                .contains(AdminArgument.TOPIC);
        assertThat(VerbSpec.of(AdminVerb.NODE_STAT).destinationArgument()).isEmpty();
        assertThat(VerbSpec.of(AdminVerb.NODE_BACKUP).destinationArgument()).isEmpty();
        assertThat(VerbSpec.of(AdminVerb.TRANSACTION_COMMIT).destinationArgument())
                .isEmpty();
    }

    @Test
    void backupsStayWhereTheyBelong() {
        for (String label : List.of("..", "../data", "a/b", "", ".hidden")) {
            assertThatThrownBy(() -> AdminRequest.parse(AdminVerb.NODE_BACKUP, Map.of("label", label)))
                    .isInstanceOf(InvalidArgumentException.class);
        }
    }
}
