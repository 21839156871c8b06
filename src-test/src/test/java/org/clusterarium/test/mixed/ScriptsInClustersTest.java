package org.clusterarium.test.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.labtest.LabTest;
import org.clusterarium.simulator.labtest.LabTestOptions;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Each master and each replica of a cluster answers scripts as redis-server 7.0 does in its place. */
@EnabledOnOs(OS.LINUX)
class ScriptsInClustersTest {
    /** With a short node timeout, a busy machine would cause failovers. */
    private static final LabTestOptions CALM = new LabTestOptions(
            false, Optional.empty(), 0, 60_000, Duration.ofSeconds(1), Duration.ofSeconds(1), List.of());

    /** Words are separated by {@code |}. The keys b and f are in different slots of the first master, a is at the third. */
    private static final List<String> COMMANDS = List.of(
            "EVAL|return redis.call('incr', KEYS[1])|1|b",
            "EVAL|return 1|2|b|f",
            "EVAL|return redis.call('incr', 'f')|1|b",
            "EVAL|return redis.call('incr', 'a')|1|b",
            "EVAL|return redis.call('mset', 'b', 1, 'f', 2)|0",
            "EVAL|return redis.pcall('exists', 'none')|0",
            "EVAL|#!lua\nreturn redis.call('incr', 'f')|1|b",
            "EVAL|#!lua\nredis.call('incr', 'b') return redis.call('incr', 'f')|0",
            "EVAL|#!lua flags=allow-cross-slot-keys\nreturn redis.call('incr', 'f')|1|b",
            "EVAL|#!lua flags=no-cluster\nreturn 1|0",
            "EVAL|return redis.call('select', 1)|0",
            "EVAL|return redis.call('spublish', 'b', 'x')|0",
            "EVALSHA|0000000000000000000000000000000000000000|1|b",
            "FCALL|none|1|b",
            "READONLY",
            "EVAL_RO|return redis.call('exists', KEYS[1])|1|{b}none",
            "EVAL|return redis.call('exists', KEYS[1])|1|{b}none",
            "EVAL|return redis.call('incr', KEYS[1])|1|b",
            "EVAL|#!lua\nreturn 1|1|b",
            "EVAL|#!lua flags=no-writes\nreturn 1|1|b",
            "MULTI",
            "EVAL|return 1|1|b",
            "EVAL|return 2|1|f",
            "EXEC");

    @Test
    void javaNodesAnswerAsRedisDoes() throws IOException {
        List<String> real = answers(CALM.withServer(Path.of(TestServer.REDIS_7.server())));

        List<String> different = answers(CALM);
        List<String> missing = new ArrayList<>(real);
        missing.removeAll(different);
        different.removeAll(real);

        assertThat(real).anyMatch(answer -> answer.contains("non local key"));
        assertThat(different).as("instead of %s", missing).isEmpty();
    }

    private static List<String> answers(LabTestOptions options) throws IOException {
        List<String> answers = new ArrayList<>();
        try (LabTest lab = LabTest.start(options)) {
            for (NodeAddress node : lab.endpoints().nodes()) {
                try (RespClient connection = new RespClient(node.host(), node.port(), "")) {
                    for (String command : COMMANDS) {
                        String answer = String.valueOf(connection.call(command.split("\\|")));
                        answers.add(answers.size() + " " + command + " -> " + answer.replace(":" + node.port(), ""));
                    }
                }
            }
        }
        return answers;
    }
}
