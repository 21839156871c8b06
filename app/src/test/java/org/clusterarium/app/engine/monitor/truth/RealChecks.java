package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.RealKeys.Outlook;
import org.clusterarium.app.engine.monitor.truth.RealWriter.Attempt;
import org.clusterarium.app.engine.monitor.truth.WatchedServers.Said;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Compares all that the monitor has said in a {@link RealPlay} with what the writer has seen. */
final class RealChecks {
    /** Begins each line of a report that names a false statement. */
    static final String FALSE = "FALSE: ";

    static final long ANSWER_MICROS = Tolerances.answerMicros(20);

    /** The evidence of a probe counts for twice as long as an answer. */
    private static final long EVIDENCE_MICROS = 2 * ANSWER_MICROS;

    /** An incident gives a single moment for a span of up to this length. */
    private static final long EXACT_MICROS = 3_000_000;

    /** TCP tries again at growing intervals, so a connection can stay silent that long after its route is back. */
    private static final long RECOVERY_MICROS = 4 * ANSWER_MICROS;

    private final RealPlay play;
    private final WatchedServers watched;
    private final List<RealKeys> keys;
    private final Map<Long, Incident> incidents = new TreeMap<>();
    private final Map<String, String> faults = new LinkedHashMap<>();
    private final List<Said<String>> story = new ArrayList<>();
    private final List<Attempt> gone;
    private boolean hadLongOutage;

    /** @param kept the keys that the masters hold at the end */
    RealChecks(RealPlay play, List<RealKeys> keys, Set<String> kept) {
        this.play = play;
        this.watched = play.watched;
        this.keys = keys;
        gone = keys.stream()
                .flatMap(some -> some.attempts.stream())
                .filter(attempt -> !kept.contains(attempt.key()))
                .toList();
        Set<IncidentFact> facts = new LinkedHashSet<>();
        HealthState state = HealthState.UNKNOWN;
        for (Said<DeploymentStatus> said : watched.statuses) {
            if (said.what().state() != state) {
                state = said.what().state();
                note(
                        said.atMicros(),
                        "HEADLINE " + state + " "
                                + said.what().verdict().health().findings());
            }
            checkHeadline(said.atMicros(), said.what());
            for (Incident incident : said.what().incidents()) {
                incidents.put(incident.startMicros(), incident);
                facts.addAll(incident.facts());
            }
        }
        keys.forEach(some -> new RealLedgerChecks(play, this, some).run());
        facts.forEach(this::checkCount);
        if (watched.snapshots.values().stream()
                .allMatch(snapshot -> snapshot.stretches().isEmpty())) {
            fail("nothing judged", play.startMicros, watched.statuses.size() + " statuses");
        }
        incidents.values().forEach(this::checkIncident);
        checkNotifications();
        lost().filter(write -> wasWatched(write) && incidents.values().stream().noneMatch(one -> admits(one, write)))
                .forEach(write -> fail("loss left out", write.sentMicros(), write));
    }

    /** Keeps the first fault of each kind. */
    void fail(String check, long atMicros, Object what) {
        faults.putIfAbsent(check, FALSE + check + " at " + play.seconds(atMicros) + ": " + what);
    }

    void note(long atMicros, String text) {
        story.add(new Said<>(atMicros, text));
    }

    /** Whether the observer had a fault in the span, or may still have suffered from one. */
    boolean isDisturbed(long fromMicros, long toMicros) {
        return play.had(what -> what.group == Event.Group.OBSERVER, fromMicros - RECOVERY_MICROS, toMicros);
    }

    /** Whether a master that serves may have been out of reach of both the observer and its witnesses. The ledger then assumes that it is lost. */
    boolean mayAssume(long fromMicros, long toMicros) {
        return isDisturbed(fromMicros, toMicros)
                && play.had(Set.of(What.CUT_OFF, What.MUTE)::contains, fromMicros - ANSWER_MICROS, toMicros);
    }

    /** The writer has seen a long outage up to this moment. */
    void demandAlarm(long nowMicros) {
        hadLongOutage = true;
        boolean isAnnounced = watched.notifications.stream()
                .filter(said -> said.atMicros() <= nowMicros + ANSWER_MICROS && isOutageAlarm(said.what()))
                .map(said -> lastState(said.what()))
                .anyMatch(incident -> incident.endMicros().orElse(Long.MAX_VALUE) >= nowMicros - ANSWER_MICROS);
        if (!isAnnounced) {
            fail("outage without an alarm", nowMicros, watched.notifications.size() + " notifications");
        }
    }

    private Incident lastState(Notification notification) {
        return incidents.getOrDefault(notification.incident().startMicros(), notification.incident());
    }

    private static boolean isOutageAlarm(Notification notification) {
        return notification.kind() == Notification.Kind.WORSE && notification.state() == HealthState.OUTAGE;
    }

    private boolean was(Predicate<Outlook> state, long fromMicros, long toMicros) {
        return keys.stream().anyMatch(some -> some.was(state, fromMicros, toMicros)) || mayAssume(fromMicros, toMicros);
    }

    private void checkHeadline(long nowMicros, DeploymentStatus status) {
        if (status.state() == HealthState.OUTAGE
                && !was(Outlook::mayBeOutage, status.snapshot().timeMicros() - EVIDENCE_MICROS, nowMicros)) {
            fail("false headline", nowMicros, status.verdict().health().findings());
        }
    }

    /** Whether the writer has seen an outage or lost a write during the incident, up to this moment. */
    private boolean hadOutage(Incident incident, long untilMicros) {
        long fromMicros = incident.facts().stream()
                .mapToLong(fact -> fact instanceof IncidentFact.Gap gap ? gap.fromMicros() : fact.timeMicros())
                .reduce(incident.startMicros(), Math::min);
        return was(Outlook::mayBeOutage, fromMicros - EVIDENCE_MICROS, untilMicros)
                || (incident.hasLostKeys() || incident.lostWrites() > 0)
                        && lost().findAny().isPresent();
    }

    private void checkIncident(Incident incident) {
        long endMicros = incident.endMicros().orElse(Long.MAX_VALUE);
        note(
                incident.startMicros(),
                "INCIDENT " + incident.worst() + " " + incident.endMicros() + " " + incident.facts());
        if (incident.worst() == HealthState.OUTAGE && !hadOutage(incident, endMicros)) {
            fail("false outage in an incident", incident.startMicros(), incident.facts());
        }
        boolean hasAnswer = incident.facts().stream().anyMatch(IncidentFact.LossAnswer.class::isInstance);
        for (IncidentFact fact : incident.facts()) {
            boolean isTrue = switch (fact) {
                case IncidentFact.WritesRefused refused -> hasTrueBorders(refused, incident);
                case IncidentFact.ClusterDown down -> hasTrueBorders(down, incident);
                case IncidentFact.HostCutOff _ -> play.has(What.CUT_OFF) || play.has(What.MUTE);
                case IncidentFact.HostDown down ->
                    down.servers().stream().allMatch(server -> wasSilent(server, down.timeMicros()));
                case IncidentFact.KeysLost _ -> lost().findAny().isPresent();
                case IncidentFact.MasterFailed failed ->
                    hasAnswer && (!incident.provesFailure(failed) || wasSilent(failed.master(), failed.timeMicros()));
                case IncidentFact.Restarted _, IncidentFact.TookOver _ -> hasAnswer;
                default -> true;
            };
            if (!isTrue) {
                fail("false or unanswered " + fact.getClass().getSimpleName(), fact.timeMicros(), fact);
            }
        }
    }

    private boolean wasSilent(NodeId server, long micros) {
        NodeAddress address = watched.addressOf(server).orElseThrow();
        return mayAssume(micros - EVIDENCE_MICROS, micros + EVIDENCE_MICROS)
                || keys.stream()
                        .flatMap(some -> some.attempts.stream())
                        .anyMatch(attempt -> attempt.node().address().equals(address)
                                && attempt.answer().has(RealWriter.SILENT)
                                && attempt.answeredMicros() >= micros - EXACT_MICROS
                                && attempt.sentMicros() <= micros + EVIDENCE_MICROS);
    }

    /** Clients were refused near the start and near the end that an incident gives. */
    private boolean hasTrueBorders(IncidentFact.Lasting refusal, Incident incident) {
        return LongStream.concat(LongStream.of(refusal.timeMicros()), refusal.untilMicros().stream())
                .mapToObj(incident::spanOf)
                .allMatch(span -> was(
                        Outlook::mayBeRefused,
                        span.earliestMicros() - EXACT_MICROS,
                        span.latestMicros() + EXACT_MICROS));
    }

    /** No outage is announced that the writer has not seen, and the end of an announced incident has one all-clear. */
    private void checkNotifications() {
        Map<Long, Notification> last = new HashMap<>();
        for (Said<Notification> said : watched.notifications) {
            Notification now = said.what();
            Incident incident = now.incident();
            note(said.atMicros(), "NOTIFICATION " + now.kind() + " " + now.state());
            Notification before = last.put(incident.startMicros(), now);
            if (isOutageAlarm(now) && !hadOutage(incident, said.atMicros())) {
                fail("false alarm", said.atMicros(), incident.facts());
            }
            if (now.kind() == Notification.Kind.RECOVERED) {
                if (before == null || before.incident().endMicros().isPresent()) {
                    fail("all-clear without an alarm", said.atMicros(), incident.facts());
                }
                checkDenial(incident, said.atMicros());
            }
        }
        for (Notification open : last.values()) {
            long endMicros = keys.getFirst().endMicros();
            boolean isOver = lastState(open).isResolved()
                    || open.state() == HealthState.OUTAGE
                            && !isDisturbed(endMicros, endMicros)
                            && !was(Outlook::mayBeOutage, endMicros - 4 * EVIDENCE_MICROS, endMicros);
            if (open.kind() == Notification.Kind.WORSE && isOver) {
                fail(
                        "alarm without an all-clear",
                        open.incident().startMicros(),
                        open.incident().facts());
            }
        }
    }

    /** An all-clear that says "No write was lost" is true. */
    private void checkDenial(Incident early, long saidMicros) {
        if (early.facts().stream()
                .anyMatch(fact -> fact instanceof IncidentFact.NoWritesLost none
                        && none.master().isEmpty())) {
            lost().filter(write -> write.answeredMicros() >= early.startMicros() && write.answeredMicros() < saidMicros)
                    .forEach(write -> fail("false denial of a loss", saidMicros, write));
        }
    }

    private Stream<Attempt> lost() {
        return gone.stream().filter(attempt -> RealKeys.accepts(attempt.answer()));
    }

    /** A master also counts a write for which the writer has waited in vain. */
    private void checkCount(IncidentFact fact) {
        if (fact instanceof IncidentFact.WritesLost lost) {
            NodeAddress master = watched.addressOf(lost.master()).orElseThrow();
            long count = gone.stream()
                    .filter(write -> write.node().address().equals(master) && write.sentMicros() <= lost.beforeMicros())
                    .filter(write -> RealKeys.accepts(write.answer())
                            ? isAfter(write, lost.afterMicros())
                            : write.answer().write().equals(RealWriter.SILENT))
                    .count();
            if (lost.writes() > count) {
                fail("too many lost writes", lost.timeMicros(), count + " are gone, but " + lost);
            }
        }
    }

    /** The monitor cannot know of a master that it has not read yet. */
    private boolean wasWatched(Attempt write) {
        return watched.snapshots.headMap(write.sentMicros()).values().stream()
                .anyMatch(snapshot -> snapshot.topology().nodes().stream()
                        .anyMatch(node -> snapshot.answers(node.id())
                                && node.address()
                                        .withoutBus()
                                        .equals(write.node().address())));
    }

    private boolean admits(Incident incident, Attempt write) {
        return incident.facts().stream().anyMatch(fact -> switch (fact) {
            case IncidentFact.WritesLost lost ->
                write.sentMicros() <= lost.beforeMicros()
                        && isAfter(write, lost.afterMicros())
                        && concerns(lost.master(), write);
            case IncidentFact.WritesMayBeLost doubt ->
                incident.endMicros().stream()
                                .allMatch(end -> write.sentMicros()
                                        <= incident.spanOf(end).latestMicros() + EXACT_MICROS)
                        && isAfter(write, doubt.afterMicros())
                        && doubt.master().stream().allMatch(master -> concerns(master, write));
            default -> false;
        });
    }

    /** A master also loses what it has inherited from an earlier one, and the keys that a reshard has brought to it. */
    private boolean concerns(NodeId master, Attempt write) {
        NodeAddress address = watched.addressOf(master).orElseThrow();
        return keys.stream()
                .filter(some -> some.subject.equals(write.subject()))
                .flatMap(some -> some.attempts.stream())
                .anyMatch(other -> other.node().address().equals(address) && RealKeys.accepts(other.answer()));
    }

    private static boolean isAfter(Attempt write, OptionalLong micros) {
        return write.answeredMicros() >= micros.orElse(Long.MIN_VALUE);
    }

    /** The plan, the false statements, and what writer and monitor have seen. */
    String report() {
        String summary =
                "%s, played on %s%s; began at %d; %d snapshots, %d incidents, %d alarms of an outage%s, %d lost writes"
                        .formatted(
                                play.script.shape(),
                                play.site.version,
                                play.script.isHidden() ? ", hidden" : "",
                                play.startMicros,
                                watched.snapshots.size(),
                                incidents.size(),
                                watched.notifications.stream()
                                        .map(Said::what)
                                        .filter(RealChecks::isOutageAlarm)
                                        .count(),
                                hadLongOutage ? " (one was required)" : "",
                                lost().count());
        Stream<String> times = Stream.concat(keys.stream().flatMap(RealKeys::changes), story.stream())
                .sorted(Comparator.comparingLong(Said::atMicros))
                .map(said -> play.seconds(said.atMicros()) + "  " + said.what());
        return Stream.of(Stream.of(summary), play.events.stream().map(Event::toString), faults.values().stream(), times)
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n"));
    }
}
