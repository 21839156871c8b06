package org.clusterarium.app.collector;

import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.app.collector.IncidentDocument.NotificationDocument;
import org.clusterarium.app.engine.storage.Json;
import tools.jackson.databind.JsonNode;

/** The kinds of webhooks: the body that each expects, and how each refuses a message with HTTP 200. */
enum WebhookService {
    SLACK("hooks\\.slack(-gov)?\\.com/services/.*|[^/]*/services/T\\w+/B\\w+/.*"),
    /** A connector, or the workflow that replaces it. */
    TEAMS(".*\\.webhook\\.office\\.com/.*|[^/]*/webhookb2/.*|.*/workflows/[^/]+/triggers/manual/paths/invoke/?"),
    DINGTALK(".*/robot/send"),
    WECOM(".*/cgi-bin/webhook/send"),
    /** Also Lark, its edition outside China. */
    FEISHU(".*/open-apis/bot/v2/hook/.*"),
    /** A receiver of the document of {@code docs/json.md}. */
    OTHER(".*");

    /** Bots of DingTalk and Feishu can require a keyword in each message. */
    private static final String KEYWORD = "Clusterarium: ";

    /** WeCom takes 2,048 bytes, the least of all. The rest is room for the ellipsis. */
    private static final int MAX_TEXT_BYTES = 2_045;

    /** System busy, and the rate limits of DingTalk (two codes), WeCom and Feishu. */
    private static final Set<String> TEMPORARY_CODES = Set.of("-1", "130101", "410100", "45009", "11232");

    private static final Pattern TEMPORARY_AT_TEAMS = Pattern.compile("HTTP error (429|5\\d\\d)");

    /** Matches host and path. The path alone is enough, because private editions and relays have their own hosts. */
    private final String address;

    WebhookService(String address) {
        this.address = address;
    }

    /**
     * A message that was not accepted.
     *
     * @param words as the service has written them
     * @param isTemporary whether the same message may be accepted later
     */
    record Refusal(String words, boolean isTemporary) {}

    static WebhookService at(URI url) {
        String hostAndPath = url.getHost() + url.getRawPath();
        return Stream.of(values())
                .filter(service -> hostAndPath.matches(service.address))
                .findFirst()
                .orElse(OTHER);
    }

    /** The JSON to post. The text has names that servers have chosen, so nothing in it may become a mention, a link or markup. */
    String body(NotificationDocument notification) {
        // a zero-width space keeps chat programs from seeing a URL or a mention
        String text = KEYWORD + notification.text().replace("://", ":\u200b//").replace("@", "@\u200b");
        return Json.write(
                switch (this) {
                    case SLACK -> Map.of("text", escaped(shortened(text)), "mrkdwn", false, "unfurl_links", false);
                    case TEAMS -> adaptiveCard(shortened(text));
                    case DINGTALK, WECOM ->
                        Map.of("msgtype", "text", "text", Map.of("content", shortened(withoutTags(text))));
                    case FEISHU -> Map.of("msg_type", "text", "content", Map.of("text", shortened(withoutTags(text))));
                    case OTHER -> notification;
                });
    }

    /** Reads an answer whose HTTP status says success. Empty if the message has arrived. */
    Optional<Refusal> refusal(String answer) {
        String words = answer.strip();
        return switch (this) {
            case SLACK -> Optional.of(new Refusal(words, false)).filter(_ -> !words.equals("ok"));
            // a connector answers 1, and a workflow nothing
            case TEAMS ->
                Optional.of(new Refusal(words, TEMPORARY_AT_TEAMS.matcher(words).find()))
                        .filter(_ -> !words.isEmpty() && !words.equals("1"));
            case DINGTALK, WECOM -> unlessZero(words, "errcode", "errmsg");
            case FEISHU -> unlessZero(words, "code", "msg");
            case OTHER -> Optional.empty();
        };
    }

    /** An answer without the code, such as the login page of a proxy, is no success either. */
    private static Optional<Refusal> unlessZero(String answer, String codeField, String messageField) {
        JsonNode json = Json.tree(answer);
        String code = json.path(codeField).asString("");
        String words =
                code.isEmpty() ? answer : code + " " + json.path(messageField).asString("");
        return code.equals("0") ? Optional.empty() : Optional.of(new Refusal(words, TEMPORARY_CODES.contains(code)));
    }

    /** A TextRun shows its text as it is, while a TextBlock would read Markdown. */
    private static Map<String, Object> adaptiveCard(String text) {
        Map<String, Object> block =
                Map.of("type", "RichTextBlock", "inlines", List.of(Map.of("type", "TextRun", "text", text)));
        Map<String, Object> card = Map.of("type", "AdaptiveCard", "version", "1.2", "body", List.of(block));
        return Map.of(
                "type",
                "message",
                "attachments",
                List.of(Map.of("contentType", "application/vnd.microsoft.card.adaptive", "content", card)));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /** WeCom and Feishu read tags even in text messages, and Feishu reads Markdown links. Neither has a way to escape them. */
    private static String withoutTags(String text) {
        return text.replace('<', '＜').replace('>', '＞').replace("](", "] (");
    }

    private static String shortened(String text) {
        CharBuffer rest = CharBuffer.wrap(text);
        StandardCharsets.UTF_8
                .newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .encode(rest, ByteBuffer.allocate(MAX_TEXT_BYTES), true);
        return rest.hasRemaining() ? text.substring(0, rest.position()) + "…" : text;
    }
}
