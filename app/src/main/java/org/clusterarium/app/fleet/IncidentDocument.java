package org.clusterarium.app.fleet;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.views.words.IncidentWords;

/** Incidents and notifications as JSON, as {@code docs/json.md} describes them. */
public final class IncidentDocument {
    /** Of an incident, so that a person can type it: its start in UTC. */
    private static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private IncidentDocument() {}

    /** Such as {@code 20261225-015416}. */
    public static String id(Incident incident) {
        return ID.format(instant(incident.startMicros()));
    }

    /** An object with the array {@code incidents}. */
    public static ObjectNode of(List<Map.Entry<String, Incident>> byDeployment, IncidentWords words) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode all = json.putArray("incidents");
        byDeployment.forEach(one -> all.add(of(one.getKey(), one.getValue(), words)));
        return json;
    }

    /** One incident. */
    public static ObjectNode of(String deployment, Incident incident, IncidentWords words) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("id", id(incident))
                .put("deployment", deployment)
                .put("start", instant(incident.startMicros()).toString())
                .put("resolved", incident.isResolved())
                .put("worst", incident.worst().name());
        incident.endMicros().ifPresent(end -> json.put("end", instant(end).toString()));
        ArrayNode facts = json.putArray("facts");
        List<IncidentWords.Line> lines = words.lines(incident);
        for (int i = 0; i < lines.size(); i++) {
            IncidentFact fact = incident.facts().get(i);
            ObjectNode one = facts.addObject()
                    .put("kind", WireNames.of(fact))
                    .put("time", instant(fact.timeMicros()).toString())
                    .put("text", lines.get(i).text());
            if (fact instanceof IncidentFact.Lasting lasting) {
                lasting.untilMicros()
                        .ifPresent(end -> one.put("until", instant(end).toString()));
            }
        }
        return json;
    }

    /** Its incident, with what a chat program shows in {@code text}. */
    public static ObjectNode of(Notification news, IncidentWords words) {
        return of(news.deployment(), news.incident(), words)
                .put("event", news.kind().name())
                .put("state", news.state().name())
                .put("text", (words.title(news) + " " + words.summary(news.incident())).strip());
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.MILLIS);
    }
}
