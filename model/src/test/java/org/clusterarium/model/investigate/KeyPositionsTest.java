package org.clusterarium.model.investigate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeReply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers before 7.0 list only first key, last key and step. The entries are those of Redis 5.0. */
class KeyPositionsTest {
    private static final KeyPositions OLD = KeyPositions.parse(new NodeReply.Array(List.of(
            entry("get", 1, 1, 1),
            entry("mset", 1, -1, 2),
            entry("blpop", 1, -2, 1),
            entry("ping", 0, 0, 0),
            entry("object", 2, 2, 1),
            entry("eval", 0, 0, 0),
            entry("zunionstore", 0, 0, 0),
            entry("xread", 1, 1, 1),
            entry("georadius", 1, 1, 1))));

    private static NodeReply entry(String name, int first, int last, int step) {
        return new NodeReply.Array(List.of(
                NodeReply.Text.of(name),
                new NodeReply.Int(-2),
                new NodeReply.Array(List.of()),
                new NodeReply.Int(first),
                new NodeReply.Int(last),
                new NodeReply.Int(step)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET | GET a | a",
                "MSET | MSET a 1 b 2 | a b",
                "BLPOP | BLPOP a b 0 | a b",
                "PING | PING a | ''",
                "OBJECT FREQ | OBJECT FREQ a | a",
                "EVAL | EVAL text 2 a b c | a b",
                "ZUNIONSTORE | ZUNIONSTORE a 2 b c WEIGHTS 1 2 | a b c",
                "XREAD | XREAD COUNT 1 STREAMS a b 0 0 | a b",
                "GEORADIUS | GEORADIUS a 1 2 3 km STORE b | a b"
            })
    void theKeysOfACommandAreFoundWithoutSpecifications(String command, String line, String keys) {
        List<String> words = List.of(line.split(" "));

        assertThat(OLD.in(command, words).stream().map(words::get).collect(Collectors.joining(" ")))
                .isEqualTo(keys);
    }
}
