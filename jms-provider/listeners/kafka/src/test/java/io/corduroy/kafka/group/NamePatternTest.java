package io.corduroy.kafka.group;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamePatternTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "(",
                "a(?=b)",
                "((a{1000}){1000}){1000}",
                "((a{1,999})\\Q\\E{999})\\Q\\E{999,}",
                "(a{90}){90}",
                "(?i)\\x{1c80}",
                "é"
            })
    void refusesWhatIsInvalidOrCostly(String text) {
        assertThatThrownBy(() -> new NamePattern(text)).isInstanceOf(InvalidRegularExpression.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(^orders\\..*)|(^a$)", "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "(?i)\\w{1,249}"})
    void acceptsUsualPatterns(String text) {
        assertThatCode(() -> new NamePattern(text)).doesNotThrowAnyException();
    }
}
