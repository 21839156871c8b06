package org.clusterarium.model.investigate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.investigate.SlowLog.Cause;
import org.clusterarium.model.investigate.SlowLog.Culprit;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class SlowLogTest {
    private static SlowCommand slow(int port, long micros, String command, String client, String name) {
        return new SlowCommand(new NodeAddress("db", port, 0), 0, micros, List.of(command), client, name);
    }

    private static List<Object> blamed(SlowCommand... entries) {
        Culprit culprit =
                new SlowLog(List.of(entries)).culprit(KeyPositions.NONE).orElseThrow();
        return List.of(culprit.cause(), culprit.name(), culprit.percent());
    }

    @Test
    void aClientIsKnownByItsNameOrElseByItsHost() {
        assertThat(blamed(
                        slow(1, 30, "KEYS", "a:1", "report"),
                        slow(2, 30, "KEYS", "b:1", "report"),
                        slow(2, 40, "SORT", "b:2", "")))
                .containsExactly(Cause.CLIENT, "report", 60L);
        assertThat(blamed(
                        slow(1, 30, "KEYS", "a:1", ""), slow(2, 30, "KEYS", "a:2", ""), slow(2, 40, "SORT", "b:2", "")))
                .containsExactly(Cause.CLIENT, "a", 60L);
    }

    @Test
    void withoutOneClientTheNodeIsBlamedAndThenTheCommand() {
        assertThat(blamed(slow(1, 50, "KEYS", "a:1", ""), slow(1, 50, "SORT", "b:1", "")))
                .containsExactly(Cause.NODE, "db:1", 100L);
        assertThat(blamed(
                        slow(1, 30, "KEYS", "a:1", ""), slow(2, 30, "SORT", "b:1", ""), slow(3, 40, "SAVE", "c:1", "")))
                .containsExactly(Cause.COMMAND, "SAVE", 40L);
    }

    @Test
    void aClientWithoutAnAddressIsNotBlamed() {
        assertThat(blamed(slow(1, 50, "KEYS", "?:0", ""))).containsExactly(Cause.NODE, "db:1", 100L);
        assertThat(new SlowLog(List.of()).culprit(KeyPositions.NONE)).isEmpty();
    }
}
