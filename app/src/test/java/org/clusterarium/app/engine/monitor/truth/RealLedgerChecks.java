package org.clusterarium.app.engine.monitor.truth;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.app.engine.monitor.truth.RealKeys.Outlook;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Compares the stretches of some keys with what the writer has seen. */
final class RealLedgerChecks {
    private static final long ANSWER_MICROS = RealChecks.ANSWER_MICROS;

    private final RealPlay play;
    private final RealChecks checks;
    private final RealKeys keys;
    private Service known = Service.UNKNOWN;

    RealLedgerChecks(RealPlay play, RealChecks checks, RealKeys keys) {
        this.play = play;
        this.checks = checks;
        this.keys = keys;
    }

    void run() {
        List<Stretch> before = List.of();
        for (DeploymentSnapshot snapshot :
                play.watched.snapshots.headMap(keys.endMicros()).values()) {
            long nowMicros = snapshot.timeMicros();
            List<Stretch> stretches = keys.stretchesIn(snapshot);
            for (Stretch stretch : stretches) {
                checkTruth(stretch, nowMicros);
                if (before.stream()
                        .noneMatch(old -> old.service().equals(stretch.service())
                                && old.began().equals(stretch.began()))) {
                    checks.note(nowMicros, "LEDGER " + describe(stretch));
                    checkBeginning(stretch, nowMicros);
                }
                known = stretch.service().equals(Service.UNKNOWN) ? known : stretch.service();
            }
            checkPromptness(stretches, nowMicros);
            before = stretches;
        }
    }

    private Predicate<Outlook> mayHave(Service service) {
        return switch (service) {
            case Service.Served _ -> Outlook::mayBeServed;
            case Service.Refused(Cause cause, Optional<NodeId> master) -> {
                Optional<NodeAddress> address = master.map(this::addressOf);
                yield outlook -> outlook.mayHave(cause, address);
            }
            case Service.Contested(NodeId one, NodeId other) -> {
                List<NodeAddress> both = List.of(addressOf(one), addressOf(other));
                yield outlook -> both.stream().allMatch(master -> outlook.may(master, RealKeys::accepts));
            }
            case Service.Unknown _ -> _ -> true;
        };
    }

    private NodeAddress addressOf(NodeId server) {
        return play.watched.addressOf(server).orElseThrow();
    }

    /** Each service was true within the time for which its evidence counts. */
    private void checkTruth(Stretch stretch, long nowMicros) {
        Service service = stretch.service();
        long fromMicros = nowMicros - (isProbed(service) ? 2 * ANSWER_MICROS : ANSWER_MICROS);
        boolean awaitsProbe = service.equals(Service.SERVED)
                && !hasKnownAcl()
                && keys.was(Outlook::needsProbe, fromMicros, nowMicros)
                && (checks.isDisturbed(nowMicros, nowMicros)
                        || keys.was(outlook -> !outlook.needsProbe(), nowMicros - Tolerances.PROBE_MICROS, nowMicros));
        if (!keys.was(mayHave(service), fromMicros, nowMicros)
                && !isAssumed(service, fromMicros, nowMicros)
                && !awaitsProbe) {
            checks.fail("false stretch", nowMicros, describe(stretch));
        }
        if (!keys.hasAll(stretch.shard().servers())) {
            checks.fail("mixed shards", nowMicros, stretch);
        }
    }

    /** An ACL that the monitor has found ends only when it has read the rules again. */
    private boolean hasKnownAcl() {
        return known instanceof Service.Refused refused && refused.cause() == Cause.ACL;
    }

    private static boolean isProbed(Service service) {
        return service instanceof Service.Refused refused && refused.cause().isProbed();
    }

    private boolean isAssumed(Service service, long fromMicros, long toMicros) {
        return service instanceof Service.Refused refused
                && refused.cause() == Cause.LOST
                && checks.mayAssume(fromMicros, toMicros);
    }

    /** The span contains a moment with the new service. Between served and refused, it also contains one without. */
    private void checkBeginning(Stretch stretch, long nowMicros) {
        Service service = stretch.service();
        long fromMicros = Math.max(stretch.began().earliestMicros(), play.startMicros);
        long toMicros = stretch.began().latestMicros();
        if (isAssumed(service, fromMicros, nowMicros)
                || isAssumed(known, fromMicros - ANSWER_MICROS, nowMicros)
                || service.equals(Service.UNKNOWN)
                || service.equals(Service.SERVED) && keys.was(Outlook::needsProbe, fromMicros, nowMicros)) {
            return;
        }
        Predicate<Outlook> lacksIt = switch (service) {
            case Service.Served _ -> Outlook::mayBeRefused;
            case Service.Contested _ -> outlook -> !outlook.isContested();
            default ->
                outlook -> outlook.mayBeServed()
                        || !mayHave(service).test(outlook)
                        || !isProbed(service) && outlook.needsProbe();
        };
        boolean isBorder = known.equals(Service.SERVED)
                ? !service.equals(known)
                : known instanceof Service.Refused && service.equals(Service.SERVED);
        if (!keys.was(mayHave(service), fromMicros, toMicros)) {
            checks.fail("early start", nowMicros, describe(stretch));
        } else if (isBorder && fromMicros > play.startMicros && !keys.was(lacksIt, fromMicros, toMicros)) {
            checks.fail("late start", nowMicros, describe(stretch));
        }
    }

    /** What the writer has seen for long, a healthy observer knows. */
    private void checkPromptness(List<Stretch> stretches, long nowMicros) {
        long lostMicros = 2_000_000L * play.script.shape().timeoutSeconds() + ANSWER_MICROS;
        Predicate<Outlook> refuses = outlook -> !outlook.mayBeServed();
        Predicate<Outlook> answers = refuses.and(outlook -> !outlook.hasSilence());
        demand(Service.Served.class, outlook -> !outlook.mayBeOutage(), 2 * ANSWER_MICROS, stretches, nowMicros);
        demand(Service.Contested.class, Outlook::isContested, 2 * ANSWER_MICROS, stretches, nowMicros);
        demand(
                Service.Refused.class,
                answers.and(outlook -> !outlook.needsProbe()),
                2 * ANSWER_MICROS,
                stretches,
                nowMicros);
        demand(Service.Refused.class, answers, Tolerances.PROBE_MICROS + ANSWER_MICROS, stretches, nowMicros);
        if (hasWitnesses()) {
            demand(
                    Service.Refused.class,
                    refuses.and(outlook -> !outlook.needsProbe()),
                    lostMicros,
                    stretches,
                    nowMicros);
        }
    }

    private void demand(
            Class<? extends Service> expected,
            Predicate<Outlook> state,
            long boundMicros,
            List<Stretch> stretches,
            long nowMicros) {
        long fromMicros = nowMicros - boundMicros;
        if (fromMicros < play.startMicros
                || checks.isDisturbed(fromMicros, nowMicros)
                || keys.was(state.negate(), fromMicros, nowMicros)) {
            return;
        }
        if (stretches.stream().map(Stretch::service).noneMatch(expected::isInstance)) {
            checks.fail("missed " + expected.getSimpleName(), nowMicros, keys + " is " + stretches);
        }
        if (expected != Service.Served.class) {
            checks.demandAlarm(nowMicros);
        }
    }

    /** A replica is no witness while its master hangs, and further faults can take them all. */
    private boolean hasWitnesses() {
        List<Event> troubles = play.events.stream()
                .filter(event -> event.what().group == Event.Group.FAULT || event.what() == What.PAUSE_ALL)
                .toList();
        Shape shape = play.script.shape();
        return troubles.size() == 1
                && troubles.getFirst().who().role() == Who.Role.MASTER
                && (shape.kind() != Shape.Kind.REPLICATION
                        || troubles.getFirst().what() == What.KILL && shape.replicas() > 0);
    }

    private String describe(Stretch stretch) {
        String service = stretch.service() instanceof Service.Refused(Cause cause, Optional<NodeId> master)
                ? cause + master.map(id -> " at " + addressOf(id).hostAndPort()).orElse("")
                : stretch.service().getClass().getSimpleName();
        return keys + ": " + service + " since " + play.seconds(stretch.began().earliestMicros()) + " to "
                + play.seconds(stretch.began().latestMicros());
    }
}
