package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalTextTest {
    @Test
    void optionsAreShownOnlyWhenTheyChange() {
        assertThat(TerminalText.commands(List.of(
                        "redis-cli -h a -p 1 -a pw ping",
                        "redis-cli -h b -p 2 -a pw get foo",
                        "redis-cli -h b -p 2 get foo",
                        "redis-cli -c -h b -p 2 get foo",
                        "redis-cli -c -h b -p 2 -n 1 get foo",
                        "redis-cli --cluster check a:1")))
                .containsExactly(
                        "$ redis-cli -h a -p 1 -a pw ping",
                        "b:2> get foo",
                        "$ redis-cli -h b -p 2 get foo",
                        "$ redis-cli -c -h b -p 2 get foo",
                        "$ redis-cli -c -h b -p 2 -n 1 get foo",
                        "$ redis-cli --cluster check a:1");
    }

    @Test
    void clusterNodesKeepsAddressFlagsAndSlots() {
        String master = "a".repeat(40);
        String printed = master + " 10.0.0.1:7000@17000 myself,master - 0 1700000000000 1 connected 0-5460\n"
                + "b".repeat(40) + " 10.0.0.2:7001@17001,db2 slave,fail " + master + " 17 16 1 disconnected";

        assertThat(TerminalText.output(printed))
                .isEqualTo("aaaa… 10.0.0.1:7000 myself,master … 0-5460\nbbbb… 10.0.0.2:7001 slave,fail …");
    }

    @Test
    void longOutputKeepsItsLastLine() {
        assertThat(TerminalText.output("step\n".repeat(50) + "[OK]").lines())
                .hasSize(21)
                .endsWith("…", "[OK]");
    }
}
