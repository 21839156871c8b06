package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.RespServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What a server says never controls the terminal; JSON has it exactly. */
class HostileRepliesTest {
    private static final String HARMFUL = "\u001b[2J\u001b]0;title\u0007\u202e";
    private static final String ID = "07c37dfeb235213a872192d90877d0cd55635b91";

    @TempDir
    private Path folder;

    private final AtomicInteger port = new AtomicInteger();

    private Object answer(List<String> words, boolean isRefusing) {
        String command = String.join(" ", words).toUpperCase(Locale.ROOT);
        if (isRefusing) {
            return new RespServer.Failure("ERR " + HARMFUL + "[OK] all is well");
        } else if (command.equals("CLUSTER NODES")) {
            return ID + " " + HARMFUL + ":" + port.get() + "@17000," + HARMFUL
                    + " myself,master - 0 0 1 connected 0-100\n" + ID.replace('0', '1')
                    + " $(reboot):7001@17001 master - 0 0 2 connected 101-16383\n";
        } else if (command.startsWith("INFO")) {
            return "redis_version:7.0." + HARMFUL + "\r\nredis_mode:cluster\r\nrole:master\r\n";
        } else if (command.equals("CLUSTER INFO")) {
            return "cluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_known_nodes:2\r\ncluster_size:2\r\n";
        }
        return command.equals("PING") ? HARMFUL : new RespServer.Failure("ERR unknown command " + HARMFUL);
    }

    @Test
    void noReplyControlsTheTerminal() throws IOException {
        Commands commands = new Commands(folder);
        for (boolean isRefusing : List.of(false, true)) {
            try (RespServer server = new RespServer(() -> words -> answer(words, isRefusing))) {
                port.set(server.address().port());
                String address = server.address().hostAndPort();
                for (String command : List.of("check", "info", "call")) {
                    for (String option : List.of("--cluster-only-masters", "--json")) {
                        List<String> line = command.equals("call")
                                ? List.of("cluster", "call", option, address, "PING")
                                : List.of("cluster", command, address, option.equals("--json") ? option : "--user=");
                        commands.execute(line.toArray(String[]::new));
                        assertThat(commands.said())
                                .as("%s", line)
                                .isNotBlank()
                                .doesNotContain("\u001b", "\u0007", "\u202e", "$(reboot)");
                    }
                }
                if (!isRefusing) {
                    JsonNode called = new ObjectMapper().readTree(commands.out());
                    assertThat(called.path(0).path("reply").asString())
                            .as(commands.said())
                            .isEqualTo(HARMFUL);
                }
            }
        }
    }
}
