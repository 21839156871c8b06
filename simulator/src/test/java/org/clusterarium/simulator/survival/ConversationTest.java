package org.clusterarium.simulator.survival;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.resp.CommandEncoder;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.deployment.NodeReply;
import org.junit.jupiter.api.Test;

class ConversationTest {
    private final Conversation conversation = new Conversation(
            "a:1", CommandTable.parse(list(row("set", "write"), row("get", "readonly")), new NodeReply.Nil()));

    /** As COMMAND describes a command whose first argument is its key. */
    private static NodeReply row(String name, String flag) {
        NodeReply keys = list(
                "begin_search", list("spec", list("index", new NodeReply.Int(1))),
                "find_keys", list("spec", list("lastkey", new NodeReply.Int(0))));
        return list(name, "", list(flag), "", "", "", list(), list(), list(keys));
    }

    private static NodeReply list(Object... items) {
        return new NodeReply.Array(List.of(items).stream()
                .map(item -> item instanceof NodeReply reply ? reply : NodeReply.Text.of((String) item))
                .toList());
    }

    private void send(String... commands) {
        for (String command : commands) {
            byte[] bytes = CommandEncoder.encode(command.split(" "));
            conversation.sent(bytes, bytes.length, 7);
        }
    }

    /** Byte by byte, as a network may cut them. */
    private List<String> receive(String replies) {
        List<String> told = new ArrayList<>();
        for (byte one : replies.replace("|", "\r\n").getBytes(StandardCharsets.UTF_8)) {
            conversation
                    .received(new byte[] {one}, 1)
                    .forEach(done ->
                            told.add((done.call().name() + " " + done.call().key()).strip()
                                    + (done.isChange() ? " changed" : "")
                                    + (done.error().isEmpty() ? "" : " " + done.error())));
        }
        return told;
    }

    @Test
    void pairsPipelinedCommandsWithRepliesOfAnyShape() {
        send("GET a", "CLUSTER SLOTS", "SET b 1", "SET c 1 NX", "SET d 1");

        assertThat(receive("$4|-a|" + "|*2|*2|:1|$0||*0|+OK|$-1|-OOM full|"))
                .containsExactly("GET a", "CLUSTER SLOTS", "SET b changed", "SET c", "SET d OOM full");
    }

    @Test
    void writesOfATransactionCountOnlyWhenItIsCarriedOut() {
        send("MULTI", "SET a 1", "EXEC", "MULTI", "SET b 1", "EXEC");

        assertThat(receive("+OK|+QUEUED|*-1|+OK|+QUEUED|*1|+OK|"))
                .containsExactly("MULTI", "EXEC", "MULTI", "EXEC", "SET b changed");
    }

    @Test
    void pushedMessagesAnswerNoCommand() {
        send("HELLO 3", "SUBSCRIBE news", "SET a 1");

        assertThat(receive("%1|+proto|:3|>3|+subscribe|+news|:1|+OK|")).containsExactly("HELLO", "SET a changed");
    }

    @Test
    void aSubscriberDoesNotWaitForAnswers() {
        send("SUBSCRIBE news", "PING");

        assertThat(conversation.ended(Sighting.Cause.BY_SERVER, 50).unanswered())
                .isZero();
    }

    @Test
    void aHangupReportsTheUnansweredCommands() {
        send("SET a 1", "SET b 1", "SET c 1");
        receive("+OK|");

        assertThat(conversation.ended(Sighting.Cause.BY_SERVER, 50))
                .isEqualTo(new Sighting.Hangup(50, 7, "a:1", Sighting.Cause.BY_SERVER, 2));
    }
}
