package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.junit.jupiter.api.Test;

class RespReaderTest {
    private static final String STREAM =
            "+OK\r\n-ERR no\r\n:-42\r\n$5\r\nhe\r\no\r\n$-1\r\n*3\r\n:1\r\n*1\r\n$0\r\n\r\n*0\r\n*-1\r\n";

    private final RespReader reader = new RespReader();

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static NodeReply list(NodeReply... items) {
        return new NodeReply.Array(List.of(items));
    }

    @Test
    void repliesAreTheSameInAnySlicing() throws TroubleException {
        for (int slice = 1; slice <= STREAM.length(); slice++) {
            List<NodeReply> replies = new ArrayList<>();
            for (int from = 0; from < STREAM.length(); from += slice) {
                reader.feed(bytes(STREAM.substring(from, Math.min(STREAM.length(), from + slice))));
                for (NodeReply reply; (reply = reader.next(ReplyBound.QUESTION)) != null; ) {
                    replies.add(reply);
                }
            }
            assertThat(replies)
                    .containsExactly(
                            NodeReply.Text.OK,
                            new NodeReply.Error("ERR no"),
                            new NodeReply.Int(-42),
                            NodeReply.Text.of("he\r\no"),
                            new NodeReply.Nil(),
                            list(new NodeReply.Int(1), list(NodeReply.Text.of("")), list()),
                            new NodeReply.Nil());
            assertThat(reader.position()).isEqualTo((long) slice * STREAM.length());
        }
    }

    @Test
    void aLongValueAndTheBytesBehindItComeFromAStream() throws IOException {
        String value = "0123456789".repeat(50_000);
        InputStream in = new ByteArrayInputStream(bytes("$500000\r\n" + value + "\r\n\n$3\r\nRDB"));
        NodeReply reply;
        while ((reply = reader.next(ReplyBound.DATA)) == null) {
            assertThat(reader.fill(in)).isPositive();
        }
        assertThat(reply.exact()).isEqualTo(value);
        assertThat(reader.line()).isEmpty();
        assertThat(reader.line()).isEqualTo("$3");
        assertThat(reader.read(in, new byte[10], 0, 10)).isEqualTo(3);
        assertThat(reader.read(in, new byte[10], 0, 10)).isEqualTo(-1);
    }

    @Test
    void malformedRepliesAreRefused() {
        assertThat(refusal("HTTP/1.1 200 OK")).hasMessageContaining("HTTP");
        assertThat(List.of("HTTP", ":1x\r\n", "$\r\n", "$1\r\nab\r\n", "*1\r\n".repeat(40), "+" + "x".repeat(70_000)))
                .allSatisfy(text -> assertThat(refusal(text).kind()).isEqualTo(TroubleKind.NOT_REDIS));
    }

    @Test
    void manySmallPartsCountAgainstTheBoundLikeOneLargePart() {
        String lines = "*300\r\n" + ("+" + "x".repeat(60_000) + "\r\n").repeat(300);
        assertThat(List.of("$17000000\r\n", "*2000000\r\n", "*600000\r\n*600000\r\n", lines))
                .allSatisfy(text -> assertThat(refusal(text).kind()).isEqualTo(TroubleKind.REPLY_TOO_LONG));
    }

    private static TroubleException refusal(String text) {
        RespReader fresh = new RespReader();
        fresh.feed(bytes(text));
        return catchThrowableOfType(TroubleException.class, () -> fresh.next(ReplyBound.QUESTION));
    }
}
