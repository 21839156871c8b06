package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Truth.Period;
import org.clusterarium.app.engine.monitor.truth.WatchedWorld.Said;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Disruption;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.timeline.Phase;
import org.junit.platform.commons.support.ReflectionSupport;

/** Compares headlines, incidents and notifications with the truth. */
final class StatementChecks {
    /** The evidence of a probe counts for twice as long as an answer. */
    private static final long EVIDENCE_MICROS = 2 * Tolerances.answerMicros(20);

    /** An incident gives a single moment for a span of up to this length. */
    private static final long EXACT_MICROS = 3_000_000;

    /** The refusals of a planned failover are announced after ten seconds. */
    private static final long ALARM_MICROS = 12_000_000;

    private static final Set<Event.What> NETWORK_FAULTS = Set.of(
            Event.What.CUT_OFF,
            Event.What.MUTE,
            Event.What.SLOW_LINE,
            Event.What.NARROW_LINE,
            Event.What.SLOW_NETWORK,
            Event.What.LOSSY_NETWORK);

    private final Play play;
    private final List<Play.Fault> faults = new ArrayList<>();

    private StatementChecks(Play play) {
        this.play = play;
    }

    static List<Play.Fault> of(Play play) {
        StatementChecks checks = new StatementChecks(play);
        play.watched().statuses().forEach(said -> checks.checkHeadline(said.atMicros(), said.what()));
        play.watched().statuses().getLast().what().incidents().forEach(checks::checkIncident);
        checks.checkNotifications();
        checks.checkAlarms();
        checks.checkBar();
        return checks.faults;
    }

    private void checkHeadline(long nowMicros, DeploymentStatus status) {
        long polledMicros = status.snapshot().timeMicros();
        for (Finding finding : status.verdict().health().findings()) {
            String kind = finding.getClass().getSimpleName();
            if (finding.state() == HealthState.OUTAGE
                    && !was(Keys::isOutage, polledMicros - EVIDENCE_MICROS, nowMicros)) {
                faults.add(play.fault("false headline " + kind, nowMicros, finding));
            }
            if (finding instanceof MembershipFinding.NetworkCut && troubles().noneMatch(NETWORK_FAULTS::contains)) {
                faults.add(play.fault("false headline " + kind, nowMicros, finding));
            }
            if (finding.state() == HealthState.OUTAGE && mixesShards(finding)) {
                faults.add(play.fault("mixed shards in " + kind, nowMicros, finding));
            }
        }
    }

    private void checkIncident(Incident incident) {
        long endMicros = incident.endMicros().orElse(Long.MAX_VALUE / 2);
        boolean hasLoss = incident.hasLostKeys() || incident.lostWrites() > 0;
        if (incident.worst() == HealthState.OUTAGE
                && !hasLoss
                && !was(Keys::isOutage, earliestMicros(incident) - EVIDENCE_MICROS, endMicros)) {
            faults.add(play.fault("false outage in an incident", incident.startMicros(), incident.facts()));
        }
        for (Incident.Outage outage : incident.outages()) {
            long fromMicros = outage.first().timeMicros();
            long untilMicros = Math.min(outage.untilMicros(), endMicros);
            if (!was(period -> !Keys.isServed(period), fromMicros - EVIDENCE_MICROS, untilMicros)) {
                faults.add(play.fault("false refusal in an incident", fromMicros, outage));
            }
        }
        incident.facts().forEach(fact -> checkFact(fact, incident));
    }

    private void checkFact(IncidentFact fact, Incident incident) {
        boolean isTrue = switch (fact) {
            case IncidentFact.WritesRefused refused -> hasTrueBorders(refused, incident);
            case IncidentFact.ClusterDown down -> hasTrueBorders(down, incident);
            case IncidentFact.HostCutOff _ -> troubles().anyMatch(NETWORK_FAULTS::contains);
            case IncidentFact.HostDown down ->
                down.servers().stream()
                        .map(server -> play.world().truth().addressOf(server).orElseThrow())
                        .allMatch(server -> play.world()
                                        .isObserverDisturbed(
                                                down.timeMicros() - EVIDENCE_MICROS,
                                                down.timeMicros() + EVIDENCE_MICROS)
                                || play.world()
                                        .truth()
                                        .wasLostToAPeer(
                                                server, down.timeMicros(), down.timeMicros() + EVIDENCE_MICROS));
            default -> true;
        };
        if (!isTrue) {
            faults.add(play.fault(
                    "false " + fact.getClass().getSimpleName(), fact.timeMicros(), fact + " in " + incident.facts()));
        }
    }

    private Stream<Event.What> troubles() {
        return play.world().script().events().stream().map(Event::what);
    }

    /** Clients were refused near the start and near the end that an incident gives. */
    private boolean hasTrueBorders(IncidentFact.Lasting refusal, Incident incident) {
        return LongStream.concat(LongStream.of(refusal.timeMicros()), refusal.untilMicros().stream())
                .mapToObj(incident::spanOf)
                .allMatch(span -> was(
                        period -> !Keys.isServed(period),
                        span.earliestMicros() - EXACT_MICROS,
                        span.latestMicros() + EXACT_MICROS));
    }

    /** The story and the bar date each outage where clients had one, and a phase is red only then. */
    private void checkBar() {
        Timeline timeline = play.watched().session().timeline();
        long endMicros = play.snapshots().getLast().timeMicros();
        for (Disruption one : Disruption.upTo(timeline, endMicros)) {
            if (one.isProven() && !was(Keys::isOutage, one.start().earliestMicros(), one.fromMicros() + EXACT_MICROS)) {
                faults.add(play.fault("false start in the story", one.fromMicros(), one));
            }
        }
        for (Phase phase : Phase.of(timeline, endMicros)) {
            if (phase.clients() == Phase.Clients.HARMED
                    && !was(Keys::isOutage, phase.fromMicros() - EVIDENCE_MICROS, phase.toMicros())) {
                faults.add(play.fault("false red phase", phase.fromMicros(), phase));
            }
        }
    }

    /** What the ledger has proven for longer than a planned failover takes is in the headline, and has been announced. */
    private void checkAlarms() {
        Map<Service, Long> sinceMicros = new HashMap<>();
        for (DeploymentSnapshot snapshot : play.snapshots()) {
            long nowMicros = snapshot.timeMicros();
            List<Service> outages = snapshot.stretches().stream()
                    .map(Stretch::service)
                    .filter(service -> service instanceof Service.Refused || service instanceof Service.Contested)
                    .toList();
            sinceMicros.keySet().retainAll(outages);
            outages.forEach(outage -> sinceMicros.putIfAbsent(outage, nowMicros));
            if (sinceMicros.values().stream().anyMatch(since -> nowMicros - since > ALARM_MICROS)
                    && !play.world().isObserverDisturbed(nowMicros - ALARM_MICROS, nowMicros)) {
                if (latest(play.watched().statuses(), nowMicros)
                        .filter(status -> status.state() == HealthState.OUTAGE)
                        .isEmpty()) {
                    faults.add(play.fault("outage without a headline", nowMicros, outages));
                }
                if (!hasOpenAlarm(nowMicros)) {
                    faults.add(play.fault("outage without an alarm", nowMicros, outages));
                }
            }
        }
    }

    private boolean hasOpenAlarm(long nowMicros) {
        Map<Long, Notification> last = new HashMap<>();
        play.watched().notifications().stream()
                .filter(said -> said.atMicros() <= nowMicros)
                .forEach(said -> last.put(said.what().incident().startMicros(), said.what()));
        return last.values().stream()
                .anyMatch(one -> one.kind() == Notification.Kind.WORSE && one.state() == HealthState.OUTAGE);
    }

    private static <T> Optional<T> latest(List<Said<T>> all, long nowMicros) {
        return all.reversed().stream()
                .filter(said -> said.atMicros() <= nowMicros)
                .map(Said::what)
                .findFirst();
    }

    private static long earliestMicros(Incident incident) {
        return incident.facts().stream()
                .mapToLong(fact -> fact instanceof IncidentFact.Gap gap ? gap.fromMicros() : fact.timeMicros())
                .reduce(incident.startMicros(), Math::min);
    }

    /** Each alarm has one all-clear, once everything is healed. An orderly script has no alarm of an outage. */
    private void checkNotifications() {
        Map<Long, Said<Notification>> last = new HashMap<>();
        for (Said<Notification> said : play.watched().notifications()) {
            Notification now = said.what();
            Said<Notification> before = last.put(now.incident().startMicros(), said);
            boolean isAlarm = now.kind() == Notification.Kind.WORSE;
            if (!isAlarm
                    && (before == null
                            || before.what().kind() == now.kind()
                                    && before.what().incident().endMicros().isPresent())) {
                faults.add(play.fault("all-clear without an alarm", said.atMicros(), now));
            }
            if (isAlarm
                    && now.state() == HealthState.OUTAGE
                    && play.world().script().isOrderly()
                    && !was(period -> period.writable().size() > 1, 0, said.atMicros())) {
                faults.add(play.fault(
                        "alarm in an orderly run",
                        said.atMicros(),
                        now.incident().facts()));
            }
        }
        List<Said<Notification>> all = play.watched().notifications();
        if (!all.isEmpty()
                && all.getLast().what().kind() == Notification.Kind.WORSE
                && play.watched().statuses().stream()
                        .filter(said ->
                                said.atMicros() > play.snapshots().getLast().timeMicros() - 2 * EVIDENCE_MICROS)
                        .allMatch(said -> said.what().state() == HealthState.HEALTHY)
                && !was(
                        Keys::isOutage,
                        play.snapshots().getLast().timeMicros() - 3 * EVIDENCE_MICROS,
                        Long.MAX_VALUE / 2)) {
            faults.add(play.fault(
                    "alarm without an all-clear",
                    all.getLast().atMicros(),
                    all.getLast().what()));
        }
    }

    /** Whether some keys were in this state, or their master counts as lost by the assumption of the ledger. */
    private boolean was(Predicate<Period> state, long fromMicros, long toMicros) {
        return play.keys().stream().anyMatch(keys -> keys.was(state, fromMicros, toMicros))
                || play.world().isObserverDisturbed(fromMicros, toMicros)
                        && play.world().servers().stream()
                                .anyMatch(server -> play.world().truth().wasLostToAPeer(server, fromMicros, toMicros));
    }

    private boolean mixesShards(Finding finding) {
        List<NodeId> named = Stream.of(finding.getClass().getRecordComponents())
                .map(component -> ReflectionSupport.invokeMethod(component.getAccessor(), finding))
                .flatMap(value -> value instanceof Collection<?> many ? many.stream() : Stream.of(value))
                .flatMap(value -> value instanceof NodeId node ? Stream.of(node) : Stream.empty())
                .toList();
        return play.keys().stream()
                        .filter(keys -> named.stream().anyMatch(keys::has))
                        .count()
                > 1;
    }
}
