package io.corduroy.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyedReceiptsTest {

    private final KeyedReceipts receipts = new KeyedReceipts(2);

    @ParameterizedTest
    @CsvSource({
        "1 3 0 2, 4, 0, 0, 0",
        "0 1 4, 0, 1, 0, 0",
        "0 1, 3, 1, 0, 0",
        "0 1 0, 2, 0, 1, 0",
        "2 0 1, 3, 0, 0, 1",
        "2 0 0, 0, 0, 1, 1"
    })
    void eachKeyHasItsOwnOrder(String numbers, long due, long lost, long duplicates, long disordered) {
        for (String number : numbers.split(" ", -1)) {
            receipts.add(Long.parseLong(number), 1);
        }

        Result result = receipts.result(1, due);

        assertThat(List.of(result.lost(), result.duplicates(), result.disordered()))
                .containsExactly(lost, duplicates, disordered);
    }

    @Test
    void aMessageThatTheSelectorRejectsIsAFaultOfEveryLaterPass() {
        receipts.addSelected(0, 0, 1);
        receipts.addSelected(0, 1, 1);

        receipts.begin();
        receipts.addSelected(1, 1, 1);

        assertThat(receipts.result(1, 2).received()).isEqualTo(1);
        assertThat(receipts.result(1, 2).duplicates()).isEqualTo(1);
    }
}
