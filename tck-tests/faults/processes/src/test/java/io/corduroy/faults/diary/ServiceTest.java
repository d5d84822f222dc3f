package io.corduroy.faults.diary;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.faults.diary.Service.Pause;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceTest {
    private final List<Work> works = new ArrayList<>();

    private void isConfirmedAt(String who, long... atNs) {
        List<String> lines = new ArrayList<>(List.of("0 BEGAN PLAIN"));
        for (int i = 0; i < atNs.length; i++) {
            lines.addAll(List.of("1 SENDING " + who + "/" + (i + 1), "1 ASKED", atNs[i] + " DONE"));
        }
        works.addAll(Work.read(who, lines));
    }

    @Test
    void knowsTheLongestPauseOfAnySender() {
        isConfirmedAt("a-1", 5, 20, 55, 70);
        isConfirmedAt("a-2", 5, 15, 25, 75);
        isConfirmedAt("b-1", 5);

        Service service = new Service(works, "a-");

        assertThat(service.longestPause(10, 60)).isEqualTo(new Pause(25, 75)); // of a-2
        assertThat(service.longestPause(10, 22)).isEqualTo(new Pause(20, 55)); // of a-1
    }

    @Test
    void countsAPauseThatDoesNotEnd() {
        isConfirmedAt("a-1", 5, 20);

        assertThat(new Service(works, "a-").longestPause(10, 1_000)).isEqualTo(new Pause(20, 1_000));
    }

    @Test
    void reportsOnlyRequestsThatWereServed() {
        isConfirmedAt("b-1", 5, 20);
        works.addAll(Work.read("b-2", List.of("0 BEGAN PLAIN", "12 RECEIVED b-1/1", "13 ASKED", "21 DONE")));
        works.addAll(Work.read("b-3", List.of("0 BEGAN PLAIN", "12 SENDING b-3/1", "13 ASKED", "21 UNDONE")));

        Service service = new Service(works, "b-");

        assertThat(service.between(10, 20)).containsExactly("b-2 was given b-1/1, 0 ms after the last moment for it");
        assertThat(service.between(13, 30))
                .containsExactly("b-1 was told that b-1/2 is there, 0 ms after the last moment for it");
    }
}
