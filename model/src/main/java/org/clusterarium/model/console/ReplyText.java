package org.clusterarium.model.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.text.PlainText;
import org.clusterarium.model.topology.NodeAddress.AnnouncedHost;

/** Replies as {@code redis-cli} shows them, or as JSON. */
public final class ReplyText {
    private static final Set<String> HOST_FIELDS = Set.of("ip", "endpoint", "hostname");

    private ReplyText() {}

    /** Formats a reply as {@code redis-cli} does, without a final line break. */
    public static String of(NodeReply reply) {
        return text(reply, NodeReply.Text::utf8);
    }

    /** Formats a reply as {@link #of} does, but leaves its text unchanged, for use in JSON. */
    public static String exact(NodeReply reply) {
        return text(reply, NodeReply.Text::exact);
    }

    private static String text(NodeReply reply, Function<NodeReply.Text, String> content) {
        return reply instanceof NodeReply.Text value && value.bytes().length > 0
                ? AnnouncedHost.maskSecrets(content.apply(value))
                : item(reply, "");
    }

    private static String item(NodeReply reply, String indent) {
        return switch (reply) {
            case NodeReply.Text value -> '"' + PlainText.line(escaped(AnnouncedHost.maskSecrets(value.exact()))) + '"';
            case NodeReply.Int number -> "(integer) " + number.value();
            case NodeReply.Nil nothing -> "(nil)";
            case NodeReply.Error failure -> "(error) " + AnnouncedHost.maskSecrets(failure.message());
            case NodeReply.Unreachable lost -> "(no answer) " + lost.reason();
            case NodeReply.Array sequence -> list(sequence.items(), indent);
        };
    }

    private static String list(List<NodeReply> items, String indent) {
        int digits = Integer.toString(items.size()).length();
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            String number = " ".repeat(digits - Integer.toString(i + 1).length()) + (i + 1) + ") ";
            lines.add(number + (isHidden(items, i) ? "?" : item(items.get(i), indent + " ".repeat(digits + 2))));
        }
        return items.isEmpty() ? "(empty array)" : String.join("\n" + indent, lines);
    }

    /** Escapes a text for use within double quotes. */
    private static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\t", "\\t");
    }

    /**
     * The reply as a JSON value. What is not UTF-8 is replaced.
     *
     * @param end of each line, or empty for a single line
     */
    public static String json(NodeReply reply, String end) {
        String inner = end.isEmpty() ? "" : end + "  ";

        return switch (reply) {
            case NodeReply.Text value -> jsonText(AnnouncedHost.maskSecrets(value.exact()));
            case NodeReply.Int number -> Long.toString(number.value());
            case NodeReply.Nil nothing -> "null";
            case NodeReply.Error failure ->
                "{\"error\": " + jsonText(AnnouncedHost.maskSecrets(failure.message())) + "}";
            case NodeReply.Unreachable lost -> "{\"error\": " + jsonText(lost.reason()) + "}";
            case NodeReply.Array sequence when sequence.items().isEmpty() -> "[]";
            case NodeReply.Array sequence -> {
                List<String> items = new ArrayList<>();
                for (int i = 0; i < sequence.items().size(); i++) {
                    boolean isHidden = isHidden(sequence.items(), i);
                    items.add(isHidden ? "null" : json(sequence.items().get(i), inner));
                }
                yield "[" + inner + String.join("," + inner, items) + end + "]";
            }
        };
    }

    private static String jsonText(String text) {
        return '"' + PlainText.json(escaped(text)) + '"';
    }

    /** Whether an item of CLUSTER SLOTS or CLUSTER SHARDS stands in place of a host but is a secret that must not be shown. */
    private static boolean isHidden(List<NodeReply> items, int at) {
        boolean isBeforePort = at + 1 < items.size() && items.get(at + 1) instanceof NodeReply.Int;
        boolean isHost = isBeforePort || followsHostField(items, at);
        return isHost && items.get(at).text().filter(AnnouncedHost::isSecret).isPresent();
    }

    private static boolean followsHostField(List<NodeReply> items, int at) {
        return at > 0 && items.get(at - 1).text().filter(HOST_FIELDS::contains).isPresent();
    }
}
