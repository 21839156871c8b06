package org.clusterarium.app.logs;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Lines that Docker ({@code json-file}) or journald ({@code journalctl -o json}) wrapped into JSON. Not thread-safe. */
final class JsonLine {
    private final JsonFactory factory = new JsonFactory();
    private String text = "";
    private String time = "";
    private String host = "";

    /** Unwraps a line and prefixes it with its time and host. Returns it unchanged if it is not in a known JSON format. */
    String plain(String line) {
        text = "";
        time = "";
        host = "";
        try (JsonParser parser = factory.createParser(ObjectReadContext.empty(), line)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                String field = parser.currentName();
                if (parser.nextToken().isStructStart()) {
                    parser.skipChildren();
                } else {
                    take(field, parser.getString());
                }
            }
        } catch (JacksonException notJson) {
            return line;
        }
        return text.isEmpty() ? line : (time + " " + host + " " + text).stripLeading();
    }

    private void take(String field, String value) {
        switch (field) {
            case "log", "MESSAGE", "message", "msg" -> text = value.stripTrailing();
            case "time", "timestamp", "@timestamp" -> time = value;
            case "__REALTIME_TIMESTAMP" -> {
                if (value.matches("\\d{1,18}")) {
                    time = Instant.EPOCH
                            .plus(Long.parseLong(value), ChronoUnit.MICROS)
                            .toString();
                }
            }
            case "_HOSTNAME", "container_name", "pod", "host" -> host = value;
            default -> {}
        }
    }
}
