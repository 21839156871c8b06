package org.clusterarium.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server says can be shown anywhere. */
class PlainTextTest {
    /** Clear the screen; turn the direction, in three ways; invisible blanks; a line that is written over; tags; an unfinished character. */
    private static final List<String> HARMFUL = List.of(
            "\u001b[2J",
            "\u009b2J",
            "\u202e",
            "\u2066",
            "\u200f",
            "\u200b",
            "\ufeff",
            "\r",
            "\u2028",
            "\u0007",
            "\u007f",
            "\u3164",
            "\udb40\udc41",
            "\ud800");

    @Test
    void invisibleCharactersAreEscaped() {
        assertThat(PlainText.line("a\u001b[2Jb\u202ec\nd\udb40\udc41"))
                .isEqualTo("a\\x1b[2Jb\\u202ec\\x0ad\\udb40\\udc41");
        assertThat(PlainText.lines("a:1\r\nb:\r2\t3\r\n")).isEqualTo("a:1\r\nb:\\x0d2\t3\r\n");
        assertThat(PlainText.json("{\"a\":\"\u009b\u202e\"}\n")).isEqualTo("{\"a\":\"\\u009b\\u202e\"}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"缓存-主", "מטמון", "ذاكرة", "کتاب\u200cخانه", "кэш", "e\u0301", "👩\u200d🏫", "a b~!"})
    void ordinaryTextStaysUnchanged(String name) {
        assertThat(PlainText.line(name)).isSameAs(name);
    }

    @Test
    void noReplyBringsHarmfulCharactersIntoTheModel() {
        for (String harmful : HARMFUL) {
            String name = "my" + harmful + "master";
            assertThat(new NodeReply.Error("ERR " + name).message()).doesNotContain(harmful);
            assertThat(new NodeReply.Unreachable(name, TroubleKind.TLS_FAILED).reason())
                    .doesNotContain(harmful);
            assertThat(InfoReply.parse(NodeReply.Text.of("redis_version:" + name + "\r\n")
                                    .utf8())
                            .toString())
                    .doesNotContain(harmful);
            NodeReply masters = new NodeReply.Array(
                    List.of(new NodeReply.Array(List.of(NodeReply.Text.of("name"), NodeReply.Text.of(name)))));
            assertThat(SentinelReplyParser.masters(masters).toString()).doesNotContain(harmful);
            assertThat(NodeReply.Text.of(name).name().orElseThrow()).doesNotContain(harmful);
        }
    }

    @Test
    void noFileBringsThemEither() throws IOException {
        for (String harmful : HARMFUL) {
            StringBuilder file = new StringBuilder();
            new LineWriter(file, false).begin("host").text("a" + harmful + "b").end();
            LineReader lines =
                    new LineReader("Recording", new StringReader(file.toString()), new TextLimits(1_000, 10, 10));
            assertThat(lines.nextLine()).isTrue();
            assertThat(lines.word()).isEqualTo("host");
            assertThat(lines.text()).doesNotContain(harmful).startsWith("a\\");
        }
    }

    @Test
    void anInvalidHostIsUnknown() {
        String line = "07c37dfeb235213a872192d90877d0cd55635b91 %s:7000@17000,%s master - 0 0 1 connected 0-16383\n";
        for (String host :
                List.of("\u001b[2J", "a\u202eb", "$(reboot)", "`id`", "a;b", "a/b", "<b>", "a:b", "x".repeat(3_000))) {
            ClusterNode node = ClusterNodesParser.parse(
                            NodeReply.Text.of(line.formatted(host, host)).utf8())
                    .nodes()
                    .getFirst();
            assertThat(node.address()).isEqualTo(new NodeAddress("", 7_000, 17_000));
            assertThat(node.hostname()).isEmpty();
        }
        for (String host : List.of(
                "10.0.0.1", "::1", "fe80::1%eth0", "redis_1.shop-net", "DB-1.example.com.", "מטמון", "缓存1", "")) {
            assertThat(new NodeAddress(host, 1, 2).host()).isEqualTo(host);
        }
    }
}
