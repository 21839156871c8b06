package org.clusterarium.model.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.text.QuotedWords;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleTest {
    /** Of Redis 8.6, shortened. */
    private static final CommandTable TABLE = CommandTable.parse(
            list(
                    command("set", list("write", "denyoom"), list("@write"), list()),
                    command("get", list("readonly", "fast"), list("@read"), list()),
                    command(
                            "config",
                            list(),
                            list("@slow"),
                            list(
                                    command("config|get", list("admin"), list("@dangerous"), list()),
                                    command("config|set", list("admin"), list("@dangerous"), list()))),
                    command("json.get", list("readonly", "module"), list(), list())),
            list(
                    "set",
                    list(
                            "summary",
                            "Sets the string value of a key.",
                            "arguments",
                            list(
                                    list("name", "key", "type", "key", "display_text", "key"),
                                    list(
                                            "name",
                                            "condition",
                                            "type",
                                            "oneof",
                                            "flags",
                                            list("optional"),
                                            "arguments",
                                            list(
                                                    list("name", "nx", "type", "pure-token", "token", "NX"),
                                                    list("name", "xx", "type", "pure-token", "token", "XX"))),
                                    list("name", "s", "type", "integer", "token", "EX", "flags", list("optional")),
                                    list("name", "more", "type", "string", "flags", list("multiple")))),
                    "config",
                    list("subcommands", list("config|get", list("summary", "Returns configuration parameters.")))));

    private static NodeReply command(String name, NodeReply flags, NodeReply categories, NodeReply subcommands) {
        return list(name, 1, flags, 1, 1, 1, categories, list(), list(), subcommands);
    }

    private static NodeReply list(Object... items) {
        return new NodeReply.Array(Stream.of(items)
                .map(item -> switch (item) {
                    case NodeReply reply -> reply;
                    case Integer number -> new NodeReply.Int(number);
                    default -> NodeReply.Text.of(item.toString());
                })
                .toList());
    }

    @Test
    void quotesAndEscapesWorkAsInRedisCli() {
        assertThat(QuotedWords.of("SET  k \"a b\\n\\\"\\x41\" 'it\\'s' \u00fc ''"))
                .containsExactly("SET", "k", "a b\n\"A", "it's", "\u00fc", "");
        assertThat(QuotedWords.bytes("SET k \"\\xff\\x00\"").getLast()).containsExactly(0xff, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET k \"a", "SET k 'a", "SET k \"a\"b"})
    void anOpenQuoteIsNoCommand(String line) {
        assertThatThrownBy(() -> QuotedWords.of(line)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void commandsThenSubcommandsThenOptionsAreProposed() {
        assertThat(Completion.of("", TABLE).words()).isEmpty();
        assertThat(Completion.of("g", TABLE).words()).containsExactly("GET");
        assertThat(Completion.of("js", TABLE).words()).containsExactly("JSON.GET");
        assertThat(Completion.of("config ", TABLE).words()).containsExactly("GET", "SET");
        assertThat(Completion.of("config s", TABLE).applied("config s", "SET")).isEqualTo("config SET ");
        assertThat(Completion.of("SET k v ", TABLE).words()).isEmpty();
        assertThat(Completion.of("SET k v n", TABLE).words()).containsExactly("NX");
    }

    @Test
    void theServersOwnDescriptionIsTheHelp() {
        CommandInfo set = TABLE.find(List.of("set", "k")).orElseThrow();
        assertThat(set.summary()).isEqualTo("Sets the string value of a key.");
        assertThat(set.arguments()).isEqualTo("key [NX | XX] [EX s] more [more ...]");
        assertThat(TABLE.find(List.of("config", "get")).orElseThrow().summary()).startsWith("Returns");
        assertThat(TABLE.find(List.of("nothing"))).isEmpty();
    }

    @Test
    void theHistoryKeepsNoPasswords() {
        ConsoleHistory history = new ConsoleHistory();
        Stream.of(
                        "INFO",
                        "AUTH s3",
                        "config set maxmemory 1 requirepass s3",
                        "ACL SETUSER ann on >s3",
                        "MIGRATE h 1 k 0 9 AUTH s3",
                        "HELLO 3 AUTH ann s3",
                        "SENTINEL SET m auth-pass s3",
                        "GET auth",
                        "GET auth")
                .forEach(history::add);

        assertThat(history.later("PI")).isEqualTo("PI");
        assertThat(history.earlier("PI")).isEqualTo("GET auth");
        assertThat(history.earlier("GET auth")).isEqualTo("INFO");
        assertThat(history.earlier("INFO")).isEqualTo("INFO");
        assertThat(history.later("INFO")).isEqualTo("GET auth");
        assertThat(history.later("GET auth")).isEqualTo("PI");
    }

    @Test
    void equalAnswersAreJoined() {
        Map<NodeAddress, NodeReply> replies = new LinkedHashMap<>();
        for (int port = 1; port <= 6; port++) {
            replies.put(NodeAddress.of("h", port), list("maxmemory", port == 1 ? "7" : "0"));
        }
        List<JoinedAnswer> joined = JoinedAnswer.of(replies);
        assertThat(joined).extracting(answer -> answer.nodes().size()).containsExactly(5, 1);
        assertThat(joined.getLast().nodes()).containsExactly(NodeAddress.of("h", 1));
    }

    @Test
    void repliesLookAsInRedisCli() {
        NodeReply reply = list("a\"b\u001b", list(1, list()), new NodeReply.Nil());
        assertThat(ReplyText.of(reply))
                .isEqualTo("1) \"a\\\"b\\x1b\"\n2) 1) (integer) 1\n   2) (empty array)\n3) (nil)");
        assertThat(ReplyText.of(NodeReply.Text.of("# Server\r\nport:1"))).isEqualTo("# Server\r\nport:1");
        assertThat(ReplyText.of(NodeReply.Text.of(""))).isEqualTo("\"\"");
        assertThat(ReplyText.json(reply, "\n"))
                .isEqualTo("[\n  \"a\\\"b\\u001b\",\n  [\n    1,\n    []\n  ],\n  null\n]");
    }
}
