package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandTextTest {
    private static final String PASSWORD = "\"${REDIS_PASSWORD:?}\"";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "CLUSTER SETSLOT 1 STABLE | CLUSTER SETSLOT 1 STABLE",
                "cluster nodes | CLUSTER nodes",
                "AUTH user hunter2 | AUTH PASSWORD",
                "HELLO 3 AUTH user hunter2 | HELLO <4 arguments>",
                "CONFIG SET requirepass hunter2 | CONFIG SET requirepass PASSWORD",
                "CONFIG GET port | CONFIG GET port",
                "ACL SETUSER u on >hunter2 #hunter2hash +@all | ACL SETUSER u on '>'PASSWORD '#'PASSWORD +@all",
                "SENTINEL SET m auth-pass hunter2 | SENTINEL SET m auth-pass PASSWORD",
                "MIGRATE h 1 hunter2 0 10 AUTH2 ann hunter2 | MIGRATE h 1 \"${KEY:?}\" 0 10 AUTH2 ann PASSWORD",
                "SET hunter2 hunter2 | SET <2 arguments>",
                "EVAL hunter2 0 | EVAL <2 arguments>",
                "REPLICAOF $(hunter) 1 | REPLICAOF '$(hunter)' 1",
                "REPLICAOF a!!b'c 1 | REPLICAOF 'a!!b'\\''c' 1"
            })
    void secretsAndDataAreLeftOut(String command, String text) {
        String[] words = command.split(" ");
        NodeCommand sent = NodeCommand.of(words[0], Arrays.copyOfRange(words, 1, words.length));
        String shown = CommandText.redisCli(NodeAddress.of("h", 7000), "--tls", sent);
        assertThat(shown).isEqualTo("redis-cli -h h -p 7000 --tls " + text.replace("PASSWORD", PASSWORD));
        assertThat(shown).doesNotContain("hunter2");
    }

    @Test
    void commandsForManySlotsOrKeysAreSummarised() {
        List<NodeCommand> sent = Stream.of(
                        "CLUSTER SETSLOT 7 STABLE",
                        "CLUSTER SETSLOT 7 NODE a",
                        "CLUSTER SETSLOT 8 STABLE",
                        "CLUSTER SETSLOT 8 NODE a",
                        "CLUSTER SETSLOT 11 NODE a",
                        "CLUSTER SETSLOT 12 NODE b",
                        "MIGRATE h 1 - 0 10 AUTH hunter2 KEYS k1 k2",
                        "MIGRATE h 1 - 0 10 AUTH hunter2 KEYS k3",
                        "MIGRATE h 1 - 0 20 AUTH hunter2 KEYS k4",
                        "RESTORE-ASKING k1 k2",
                        "RESTORE-ASKING k3",
                        "DEL k3",
                        "CONFIG SET a 1",
                        "CONFIG SET a 1",
                        "CLUSTER SETSLOT x NODE a",
                        "CLUSTER SETSLOT y NODE a")
                .map(line -> line.split(" "))
                .map(words -> NodeCommand.of(words[0], Arrays.copyOfRange(words, 1, words.length)))
                .toList();
        assertThat(CommandText.ofAll(sent))
                .containsExactly(
                        "CLUSTER SETSLOT [7-8] STABLE",
                        "CLUSTER SETSLOT [7-8, 11] NODE a",
                        "CLUSTER SETSLOT 12 NODE b",
                        "MIGRATE h 1 \"${KEY:?}\" 0 10 AUTH " + PASSWORD + " KEYS <3 keys in 2 commands>",
                        "MIGRATE h 1 \"${KEY:?}\" 0 20 AUTH " + PASSWORD + " KEYS <1 keys>",
                        "RESTORE-ASKING <3 keys in 2 commands>",
                        "DEL <1 arguments>",
                        "CONFIG SET a 1",
                        "CONFIG SET a 1",
                        "CLUSTER SETSLOT x NODE a",
                        "CLUSTER SETSLOT y NODE a");
    }
}
