package org.clusterarium.app.collector;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.views.words.IncidentWords;

/** An incident as JSON, as {@code docs/json.md} describes it. */
public record IncidentDocument(
        String id,
        String deployment,
        Instant start,
        boolean resolved,
        HealthState worst,
        Optional<Instant> end,
        List<Fact> facts) {
    /** Formats the id of an incident, which a person can type: its start in UTC. */
    private static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Returns the id of the incident, such as {@code 20261225-015416}. */
    public static String id(Incident incident) {
        return ID.format(instant(incident.startMicros()));
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.MILLIS);
    }

    record Fact(
            String kind,
            Instant time,
            String text,
            Optional<Instant> until,
            Optional<Long> writes,
            Optional<Instant> after,
            Optional<Instant> before) {
        static Fact of(IncidentFact fact, String text) {
            OptionalLong none = OptionalLong.empty();
            OptionalLong after = switch (fact) {
                case IncidentFact.WritesLost lost -> lost.afterMicros();
                case IncidentFact.WritesMayBeLost doubt -> doubt.afterMicros();
                default -> none;
            };
            Optional<IncidentFact.WritesLost> loss =
                    fact instanceof IncidentFact.WritesLost lost ? Optional.of(lost) : Optional.empty();
            return new Fact(
                    WireNames.of(fact),
                    instant(fact.timeMicros()),
                    text,
                    instant(fact instanceof IncidentFact.Lasting lasting ? lasting.untilMicros() : none),
                    loss.map(IncidentFact.WritesLost::writes),
                    instant(after),
                    loss.map(lost -> instant(lost.beforeMicros())));
        }
    }

    /** The answer of {@code incident list} and {@code incident show}. */
    public record ListDocument(List<IncidentDocument> incidents) {}

    /** A notification. Chat programs show its {@code text}. */
    public record NotificationDocument(
            @JsonUnwrapped IncidentDocument incident, String event, HealthState state, String text) {}

    public static ListDocument of(List<Map.Entry<String, Incident>> byDeployment, IncidentWords words) {
        return new ListDocument(byDeployment.stream()
                .map(one -> of(one.getKey(), one.getValue(), words))
                .toList());
    }

    public static NotificationDocument of(Notification notification, IncidentWords words) {
        return new NotificationDocument(
                of(notification.deployment(), notification.incident(), words),
                notification.kind().name(),
                notification.state(),
                (words.title(notification) + " " + words.summary(notification.incident())).strip());
    }

    private static IncidentDocument of(String deployment, Incident incident, IncidentWords words) {
        List<Fact> facts = new ArrayList<>();
        for (IncidentWords.Line line : words.lines(incident)) {
            facts.add(Fact.of(incident.facts().get(facts.size()), line.text()));
        }
        return new IncidentDocument(
                id(incident),
                deployment,
                instant(incident.startMicros()),
                incident.isResolved(),
                incident.worst(),
                instant(incident.endMicros()),
                facts);
    }

    private static Optional<Instant> instant(OptionalLong micros) {
        return micros.stream().mapToObj(IncidentDocument::instant).findAny();
    }
}
