package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Truth.Period;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;

/** Compares the stretches of each snapshot with the truth. */
final class LedgerChecks {
    private static final long ANSWER_MICROS = Tolerances.answerMicros(20);
    /** A round waits up to half a second for its answers, and the next one follows a second later. */
    private static final long TWO_POLLS_MICROS = 3_000_000;

    private static final Set<String> PROBED = Set.of("PAUSED", "NOPERM");

    /** After a fault of the observer, its connections and its probes are back within this time. */
    static final long RECOVERY_MICROS = 20_000_000;

    private final Play play;
    private final Keys keys;
    private final List<Play.Fault> faults = new ArrayList<>();
    private Service known = Service.UNKNOWN;

    private LedgerChecks(Play play, Keys keys) {
        this.play = play;
        this.keys = keys;
    }

    static List<Play.Fault> of(Play play) {
        return play.keys().stream()
                .flatMap(keys -> new LedgerChecks(play, keys).run().stream())
                .toList();
    }

    private List<Play.Fault> run() {
        List<Stretch> before = List.of();
        for (DeploymentSnapshot snapshot : play.snapshots()) {
            List<Stretch> stretches = keys.stretchesIn(snapshot).toList();
            for (Stretch stretch : stretches) {
                checkTruth(stretch, snapshot.timeMicros());
                checkShard(stretch, snapshot.timeMicros());
                if (before.stream()
                        .noneMatch(old -> old.service().equals(stretch.service())
                                && old.began().equals(stretch.began()))) {
                    checkBeginning(stretch, snapshot.timeMicros());
                    checkWidth(stretch, before, snapshot.timeMicros());
                }
                known = stretch.service().equals(Service.UNKNOWN) ? known : stretch.service();
            }
            checkPromptness(stretches, snapshot.timeMicros());
            before = stretches;
        }
        return faults;
    }

    /** Each service was true within the time for which its evidence counts. */
    private void checkTruth(Stretch stretch, long nowMicros) {
        Service service = stretch.service();
        long fromMicros = nowMicros - (isProbed(service) ? 2 * ANSWER_MICROS : ANSWER_MICROS);
        if (!keys.was(period -> keys.hasService(service, period), fromMicros, nowMicros)
                && !keys.isAssumed(service, fromMicros, nowMicros)
                && !awaitsProbe(service, fromMicros, nowMicros)) {
            report("false " + name(service), nowMicros, stretch);
        }
    }

    /** Whether a refusal that only a probe shows is too new for one, or the observer could not send it. A rival has claimed the keys all the same. */
    private boolean awaitsProbe(Service service, long fromMicros, long nowMicros) {
        boolean isContest = service instanceof Service.Contested;
        return !(service instanceof Service.Refused)
                && keys.was(period -> isContest ? hasProbedRefusal(period) : needsProbe(period), fromMicros, nowMicros)
                && (play.world().isObserverDisturbed(nowMicros - RECOVERY_MICROS, nowMicros)
                        || keys.was(
                                period -> isContest
                                        ? period.fromMicros() >= nowMicros - Tolerances.PROBE_MICROS
                                        : !needsProbe(period),
                                nowMicros - Tolerances.PROBE_MICROS,
                                nowMicros));
    }

    private static boolean needsProbe(Period period) {
        return !Keys.isServed(period) && hasProbedRefusal(period);
    }

    private static boolean maySilence(Period period) {
        return period.refusals().contains("DOWN") || period.refusals().contains("PAUSED");
    }

    private static boolean hasProbedRefusal(Period period) {
        return period.refusals().stream().anyMatch(PROBED::contains);
    }

    private static boolean isProbed(Service service) {
        return service instanceof Service.Refused refused && refused.cause().isProbed();
    }

    private void checkShard(Stretch stretch, long nowMicros) {
        if (!stretch.shard().servers().stream().allMatch(keys::has)) {
            report("mixed shards", nowMicros, stretch);
        }
    }

    /** The span contains a moment with the new service. Between served and refused, it also contains one without. */
    private void checkBeginning(Stretch stretch, long nowMicros) {
        Service service = stretch.service();
        Span began = stretch.began();
        long fromMicros = Math.max(began.earliestMicros(), play.world().startMicros());
        boolean isAssumed = keys.isAssumed(service, fromMicros, nowMicros)
                || keys.isAssumed(known, fromMicros - ANSWER_MICROS, nowMicros)
                || service instanceof Service.Contested(NodeId one, NodeId other)
                        && Stream.of(one, other).anyMatch(rival -> keys.isAssumedLost(rival, fromMicros, fromMicros));
        if (isAssumed
                || service.equals(Service.UNKNOWN)
                || service.equals(Service.SERVED) && keys.was(LedgerChecks::needsProbe, fromMicros, nowMicros)) {
            return;
        }
        boolean isBorder = known instanceof Service.Refused && service.equals(Service.SERVED)
                || known.equals(Service.SERVED) && !service.equals(Service.SERVED);
        if (!keys.was(period -> keys.hasService(service, period), fromMicros, began.latestMicros())) {
            report("early start of " + name(service), nowMicros, stretch);
        } else if (isBorder
                && began.earliestMicros() > play.world().startMicros()
                && !keys.was(
                        period -> !keys.hasService(service, period) || !isProbed(service) && needsProbe(period),
                        fromMicros,
                        began.latestMicros())) {
            report("late start of " + name(service), nowMicros, stretch);
        }
    }

    /** With a healthy observer, a border is known within two polls. There is no such bound for a contest, or while a question to a silent master is open. */
    private void checkWidth(Stretch stretch, List<Stretch> before, long nowMicros) {
        Span began = stretch.began();
        List<Service> sides = Stream.concat(before.stream(), Stream.of(stretch))
                .map(Stretch::service)
                .toList();
        boolean isBounded = before.size() == 1
                && sides.stream().allMatch(side -> side instanceof Service.Served || side instanceof Service.Refused)
                && !keys.was(
                        LedgerChecks::maySilence,
                        began.earliestMicros(),
                        sides.getFirst().equals(Service.SERVED) ? began.earliestMicros() : began.latestMicros())
                && !play.world().isObserverDisturbed(began.earliestMicros() - RECOVERY_MICROS, nowMicros);
        long boundMicros = sides.stream().anyMatch(LedgerChecks::isProbed)
                        || keys.was(LedgerChecks::hasProbedRefusal, began.earliestMicros(), began.latestMicros())
                ? Tolerances.PROBE_MICROS + 2 * ANSWER_MICROS
                : TWO_POLLS_MICROS;
        if (isBounded && began.latestMicros() - began.earliestMicros() > boundMicros) {
            report("wide start of " + name(stretch.service()), nowMicros, stretch);
        }
    }

    /** With a healthy observer, a state that the servers tell is known within a bound. */
    private void checkPromptness(List<Stretch> stretches, long nowMicros) {
        long timeoutMicros = play.world().script().shape().timeoutSeconds() * 1_000_000L;
        Period present = keys.between(nowMicros, nowMicros).toList().getLast();
        long boundMicros = needsProbe(present)
                ? Tolerances.PROBE_MICROS + 2 * timeoutMicros
                : present.refusals().contains("DOWN") ? 2 * timeoutMicros + ANSWER_MICROS : 2 * ANSWER_MICROS;
        if (nowMicros - present.fromMicros() < boundMicros
                || play.world().isObserverDisturbed(nowMicros - boundMicros - RECOVERY_MICROS, nowMicros)
                || !isProvable(present)) {
            return;
        }
        Class<? extends Service> expected = present.writable().size() > 1
                ? Service.Contested.class
                : Keys.isServed(present) ? Service.Served.class : Service.Refused.class;
        if (stretches.stream().map(Stretch::service).noneMatch(expected::isInstance)) {
            report("missed " + expected.getSimpleName() + " " + present.refusals(), nowMicros, stretches);
        }
    }

    /** A master that does not answer needs witnesses. A replica is none while its master hangs, and further faults can take them all. */
    private boolean isProvable(Period period) {
        List<Event> troubles = play.world().script().events().stream()
                .filter(event -> event.what().group == Event.Group.FAULT || event.what() == Event.What.PAUSE_ALL)
                .toList();
        boolean mayBeSilent = period.refusals().contains("DOWN")
                || period.refusals().contains("PAUSED")
                        && troubles.stream().anyMatch(event -> event.what() == Event.What.PAUSE_ALL);
        return !mayBeSilent
                || troubles.size() == 1
                        && troubles.getFirst().who().role() == Event.Who.Role.MASTER
                        && switch (play.world().script().shape().kind()) {
                            // the bus of a paused node goes on
                            case CLUSTER -> troubles.getFirst().what() != Event.What.PAUSE_ALL;
                            case SENTINELS -> true;
                            case REPLICATION ->
                                troubles.getFirst().what() == Event.What.KILL
                                        && play.world().script().shape().replicas() > 0;
                        };
    }

    private static String name(Service service) {
        return service instanceof Service.Refused(Cause cause, Optional<?> _)
                ? cause.name()
                : service.getClass().getSimpleName();
    }

    private void report(String check, long nowMicros, Object said) {
        List<String> truth = keys.between(nowMicros - ANSWER_MICROS, nowMicros)
                .map(period -> "\n  since " + play.seconds(period.fromMicros()) + ": writable " + period.writable()
                        + ", routed " + period.routed() + ", " + period.refusals())
                .toList();
        String began = said instanceof Stretch stretch
                ? stretch.service() + " since " + play.seconds(stretch.began().earliestMicros()) + " to "
                        + play.seconds(stretch.began().latestMicros())
                : said.toString();
        faults.add(play.fault(check, nowMicros, keys + " is " + began + String.join("", truth)));
    }
}
