package org.clusterarium.views.words;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.serverlog.Claim;
import org.clusterarium.model.serverlog.LogIncident;

/** Tells an incident that server logs show: first its worst result and the cause, then the rest. */
public final class LogIncidentWords {
    /** Claims that have a second text for the case that they name another server, or a detail. */
    private static final Set<Claim.Kind> WITH_OTHER = EnumSet.of(
            Claim.Kind.MASTER_LOST,
            Claim.Kind.FAILOVER,
            Claim.Kind.CLUSTER_WAS_DOWN,
            Claim.Kind.MASTER_WAS_DOWN,
            Claim.Kind.SERVER_LOST,
            Claim.Kind.SERVER_WAS_DOWN,
            Claim.Kind.SHUT_DOWN);

    private static final Set<Claim.Kind> OF_CLUSTER =
            EnumSet.of(Claim.Kind.CLUSTER_STAYS_DOWN, Claim.Kind.CLUSTER_WAS_DOWN);

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private final Messages messages;
    private final Quantities quantities;

    public LogIncidentWords(Locale language) {
        messages = Messages.of(LogIncidentWords.class, "LogIncident", language);
        quantities = new Quantities(language);
    }

    /** What to say of logs in which no incident was found. */
    public String none() {
        return messages.get("none");
    }

    /** The worst result and its most direct cause. */
    public String headline(LogIncident incident) {
        LogIncident.Outcome worst = incident.outcomes().getFirst();
        return of(worst.result()) + " "
                + messages.get("cause", of(worst.causes().getFirst()));
    }

    /**
     * All that the headline leaves out, one paragraph for each outcome. The outage of a cluster shares its causes with other outcomes; they are told once.
     *
     * @param zone in which the further outcomes get their time of day
     */
    public List<String> details(LogIncident incident, ZoneId zone) {
        Set<Claim> mentioned = new HashSet<>();
        Set<Claim> clusterCauses = incident.outcomes().stream()
                .filter(outcome -> OF_CLUSTER.contains(outcome.result().kind()))
                .flatMap(outcome -> outcome.causes().stream())
                .collect(Collectors.toSet());
        List<String> paragraphs = new ArrayList<>();
        for (LogIncident.Outcome outcome : incident.outcomes()) {
            List<String> sentences = new ArrayList<>();
            boolean hasNewCause = !mentioned.containsAll(outcome.causes());
            for (Claim cause : outcome.causes()) {
                boolean isFirstMention = mentioned.add(cause);
                // repeat the most direct cause before a new one, which would otherwise read as the only one
                if (isFirstMention || !clusterCauses.contains(cause) || hasNewCause && sentences.isEmpty()) {
                    sentences.add(sentences.isEmpty() ? messages.get("cause", of(cause)) : of(cause));
                }
            }
            if (paragraphs.isEmpty()) {
                // drop the first cause of the worst outcome: the headline has told it
                sentences.removeFirst();
            } else {
                String time = TIME.format(
                        Instant.ofEpochMilli(outcome.startMicros() / 1_000).atZone(zone));
                sentences.addFirst(messages.get("also", of(outcome.result()), time));
            }
            outcome.notes().forEach(note -> sentences.add(of(note)));
            paragraphs.add(String.join(" ", sentences));
        }
        return paragraphs.stream().filter(paragraph -> !paragraph.isEmpty()).toList();
    }

    /** One or two sentences. */
    public String of(Claim claim) {
        String key = claim.kind().name();
        if (claim.kind() == Claim.Kind.FAILOVER && claim.number() > 0) {
            key += ".beside";
        } else if (WITH_OTHER.contains(claim.kind()) && !claim.other().isEmpty()) {
            key += ".other";
        } else if (claim.kind() == Claim.Kind.UNKNOWN && !claim.server().isEmpty()) {
            key += ".server";
        }
        return messages.get(
                key, claim.server(), claim.other(), claim.number(), quantities.duration(claim.number() / 1_000));
    }
}
