package org.clusterarium.model.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;

/**
 * All that happened to a deployment in a period: its incidents, the user's own operations, and other changes.
 *
 * @param incidents the newest first; their facts include the operations shortly before and during them
 * @param changes the newest first; without those that an operation or an incident tells already
 */
public record Chronicle(List<Incident> incidents, List<Change> changes) {
    /** An operation that ended this long before an incident may be its cause. */
    private static final long SHORTLY_BEFORE_MICROS = 10 * Period.MINUTE;

    /** The start of an incident is known within this time, so a change that ended earlier was over by then. */
    private static final long OVER_MICROS = 3_000_000;

    /** Polls see the effects of an operation a little later. */
    private static final long POLL_LAG_MICROS = 10_000_000;

    /** While the program watches, it stores the state just before each change. States that are further apart have a gap between them. */
    private static final long MIN_GAP_MICROS = 6_000_000;

    /** A calm deployment is polled rarely, so the last state before an operation can be this old. */
    private static final long MAX_POLL_GAP_MICROS = 30_000_000;

    /** The history may come from a collector on another computer, whose clock differs a little. */
    private static final long CLOCK_ERROR_MICROS = 500_000;

    /** The start of an incident is estimated between two polls, and can be this much too early. */
    private static final long EARLY_START_MICROS = 1_000_000;
    /** A reshard records a state every second. Only the newest are compared, because each takes a query. */
    private static final int MAX_STATES = 300;

    /** Operations during which servers stop as planned. */
    private static final Set<PlanKind> STOPS_SERVERS =
            Set.of(PlanKind.MAINTENANCE, PlanKind.REMOVE_NODE, PlanKind.REMOVE_SHARD, PlanKind.REPLACE_HOST);

    public Chronicle {
        incidents = List.copyOf(incidents);
        changes = List.copyOf(changes);
    }

    /** Reads a period, {@code from <= time < to} in microseconds of Unix time. Do not call it on the UI thread. */
    public static Chronicle read(History history, String deployment, long fromMicros, long toMicros)
            throws IOException {
        List<Incident> incidents = history.incidents(deployment, fromMicros, toMicros);
        long earliest = incidents.stream().mapToLong(Incident::startMicros).reduce(fromMicros, Math::min);
        List<Change.Operated> operations = history.operations(deployment, earliest - SHORTLY_BEFORE_MICROS, toMicros);
        List<Change> changes = new ArrayList<>();
        // merge last: a sum over two operations would lie within neither of them
        List<Change> seen = seenChanges(history, deployment, fromMicros, toMicros);
        seen.stream()
                .filter(change -> operations.stream()
                                .noneMatch(operation ->
                                        explains(operation, change) && !isFurtherFailover(operation, change, seen))
                        && !isSumOf(operations, change))
                .filter(change -> incidents.stream()
                        .noneMatch(incident -> reportsTakeover(incident, change)
                                || reportsReturn(incident, change)
                                || reportsLoss(incident, change)
                                || reportsSilence(incident, change)
                                || isRestartNoise(incident, change, seen)))
                .forEach(change -> addOrMerge(changes, change));
        operations.stream()
                .filter(operation -> operation.toMicros() >= fromMicros)
                .forEach(changes::add);
        changes.sort(Comparator.comparingLong(Change::timeMicros).reversed());
        return new Chronicle(
                unplanned(incidents, operations).stream()
                        .map(incident -> withOperations(incident, operations))
                        .toList(),
                changes);
    }

    /** Returns the incidents without those that are only a state through which one of the operations has passed. Keeps their order. */
    public static List<Incident> unplanned(List<Incident> incidents, List<Change.Operated> operations) {
        return incidents.stream()
                .filter(incident -> operations.stream().noneMatch(operation -> isPartOf(operation, incident)))
                .toList();
    }

    private static List<Change> seenChanges(History history, String deployment, long fromMicros, long toMicros)
            throws IOException {
        List<Long> times = history.changes(deployment, fromMicros, toMicros);
        List<Change> changes = new ArrayList<>();
        PendingPromotions promotions = new PendingPromotions();
        Set<NodeAddress> unproven = new HashSet<>();
        LastSilence silence = new LastSilence();
        Optional<DeploymentSnapshot> before = Optional.empty();
        for (long time : times.subList(Math.max(0, times.size() - MAX_STATES), times.size())) {
            before = before.isPresent() ? before : history.snapshotAt(deployment, time - 1);
            Optional<DeploymentSnapshot> now = history.snapshotAt(deployment, time)
                    .filter(state -> !state.topology().nodes().isEmpty());
            if (before.isPresent() && now.isPresent()) {
                silence.note(before.get(), time);
                changes.addAll(promotions.confirmedBy(now.get()));
                TopologyChanges.between(
                                before.get().topology(),
                                silence.earliestChangeMicros(before.get(), time),
                                now.get().topology(),
                                time)
                        .stream()
                        .filter(change -> !isAboutUnprovenMaster(change, now.get(), unproven))
                        .filter(change -> !promotions.holdsBack(change, now.get()))
                        .forEach(changes::add);
                if (time - before.get().timeMicros() > MIN_GAP_MICROS) {
                    // compare with a slightly later state: right after a gap, some servers may not have been polled
                    DeploymentSnapshot settled = history.snapshotAt(deployment, time + POLL_LAG_MICROS)
                            .orElse(now.get());
                    changes.addAll(TopologyChanges.ofServers(before.get(), settled));
                }
            }
            before = now.isPresent() ? now : before;
        }
        return changes;
    }

    /**
     * Whether a change is about a master that a replica has named, but that has never answered. After a mistyped REPLICAOF, there is no such server.
     *
     * @param unproven the addresses of such masters so far; updated
     */
    private static boolean isAboutUnprovenMaster(Change change, DeploymentSnapshot now, Set<NodeAddress> unproven) {
        unproven.removeIf(address -> now.answers(AddressId.of(address)));
        if (change instanceof Change.NodeAdded added
                && now.topology()
                        .node(AddressId.of(added.node()))
                        .filter(node -> node.isMaster() && !now.answers(node.id()))
                        .isPresent()) {
            unproven.add(added.node());
            return true;
        }
        return change instanceof Change.MasterReplaced replaced && unproven.contains(replaced.former());
    }

    /** Adds a change. Merges slot moves that are less than a minute apart, so that one reshard becomes one change. */
    private static void addOrMerge(List<Change> changes, Change change) {
        if (change instanceof Change.SlotsMoved more
                && !changes.isEmpty()
                && changes.getLast() instanceof Change.SlotsMoved first
                && more.toMicros() - first.toMicros() < Period.MINUTE) {
            changes.set(
                    changes.size() - 1,
                    new Change.SlotsMoved(
                            first.fromMicros(), more.toMicros(), first.slots().plus(more.slots())));
        } else {
            changes.add(change);
        }
    }

    private static boolean explains(Change.Operated operation, Change change) {
        return canCause(operation.kind(), change)
                && operation.fromMicros() - MAX_POLL_GAP_MICROS <= change.fromMicros()
                && operation.fromMicros() - CLOCK_ERROR_MICROS <= change.toMicros()
                && change.toMicros() <= operation.toMicros() + POLL_LAG_MICROS;
    }

    /** Whether a kind of operation makes such changes. Another client can make any change at the same time. */
    private static boolean canCause(PlanKind kind, Change change) {
        return switch (kind) {
            case CONFIGURE, PASSWORD, CERTIFICATES, BACKUP, IMPORT -> false;
            // a replica migrates by itself to a master that gets its first slots
            case RESHARD, REBALANCE -> change instanceof Change.SlotsMoved || change instanceof Change.ReplicaMoved;
            // a poll in the middle of a failover can show it as a move of slots
            case FAILOVER -> change instanceof Change.MasterReplaced || change instanceof Change.SlotsMoved;
            case ADD_NODE, REMOVE_NODE, REPLICATE, RESTORE, MIGRATION -> !(change instanceof Change.MasterReplaced);
            case ADD_SHARD, REMOVE_SHARD, REPLACE_HOST, SPREAD -> true;
            case CREATE, MAINTENANCE, FIX, SENTINEL, UNDO -> true;
        };
    }

    /** Whether a master was replaced after a planned failover had ended, although the replacement that it made was seen before. */
    private static boolean isFurtherFailover(Change.Operated operation, Change change, List<Change> seen) {
        return operation.kind() == PlanKind.FAILOVER
                && change instanceof Change.MasterReplaced
                && change.toMicros() > operation.toMicros()
                && seen.stream()
                        .anyMatch(other -> other instanceof Change.MasterReplaced
                                && other.toMicros() < change.toMicros()
                                && explains(operation, other));
    }

    /** Whether the operations within a gap have moved exactly the slots that moved in it. */
    private static boolean isSumOf(List<Change.Operated> operations, Change change) {
        return change instanceof Change.SlotsMoved moved
                && moved.slots().size()
                        == operations.stream()
                                .filter(operation -> change.fromMicros() <= operation.fromMicros()
                                        && operation.toMicros() <= change.toMicros())
                                .mapToInt(Change.Operated::slots)
                                .sum();
    }

    private static boolean reportsTakeover(Incident incident, Change change) {
        return change instanceof Change.MasterReplaced replaced
                && incident.facts().stream()
                        .anyMatch(fact -> fact instanceof IncidentFact.TookOver takeover
                                && isSuccessor(takeover, replaced, incident)
                                && Math.abs(fact.timeMicros() - change.toMicros()) < POLL_LAG_MICROS);
    }

    /** Whether the incident has seen servers fail in that time. Its facts can be a little later than the change, which compares a settled state. */
    private static boolean reportsSilence(Incident incident, Change change) {
        return (change instanceof Change.NodesSilent || change instanceof Change.NodesMissing)
                && incident.facts().stream()
                        .filter(fact -> fact instanceof IncidentFact.MasterFailed
                                || fact instanceof IncidentFact.ReplicaFailed
                                || fact instanceof IncidentFact.SentinelSilent
                                || fact instanceof IncidentFact.LoginRefused
                                || fact instanceof IncidentFact.NoAnswer)
                        .anyMatch(fact -> change.fromMicros() - POLL_LAG_MICROS <= fact.timeMicros()
                                && fact.timeMicros() <= change.toMicros() + POLL_LAG_MICROS);
    }

    private static boolean reportsLoss(Incident incident, Change change) {
        return change instanceof Change.ShardEmptied emptied
                && incident.facts().stream()
                        .anyMatch(fact -> fact instanceof IncidentFact.KeysLost lost
                                && emptied.master()
                                        .withoutBus()
                                        .equals(incident.addresses().get(lost.master()))
                                && Math.abs(fact.timeMicros() - change.toMicros()) < 2 * POLL_LAG_MICROS);
    }

    /** Whether the incident has seen these servers return. The long time before that was then calm, and no gap in the recording. */
    private static boolean reportsReturn(Incident incident, Change change) {
        if (!(change instanceof Change.NodesReturned returned)
                || incident.startMicros() > change.fromMicros() + POLL_LAG_MICROS
                || incident.facts().stream().anyMatch(IncidentFact.NotWatched.class::isInstance)) {
            return false;
        }
        LongPredicate isNear = micros -> Math.abs(micros - change.toMicros()) < POLL_LAG_MICROS;
        // servers that were down from the first poll on have no fact of their own
        return incident.endMicros().stream().anyMatch(isNear)
                || incident.facts().stream()
                        .anyMatch(fact ->
                                (fact instanceof IncidentFact.NoAnswer || fact instanceof IncidentFact.NewFinding)
                                        && ((IncidentFact.Lasting) fact)
                                                .untilMicros().stream().anyMatch(isNear))
                || incident.facts().stream()
                                .filter(fact -> fact instanceof IncidentFact.Returned && isNear.test(fact.timeMicros())
                                        || fact instanceof IncidentFact.SentinelSilent silent
                                                && silent.untilMicros().stream().anyMatch(isNear))
                                .count()
                        >= returned.nodes().size();
    }

    /** Whether roles changed just as all servers came back. They start with their old configuration, and then learn of an earlier failover again. */
    private static boolean isRestartNoise(Incident incident, Change change, List<Change> seen) {
        return incident.facts().stream()
                .filter(fact -> fact instanceof IncidentFact.NoAnswer none
                        && none.untilMicros().stream()
                                .anyMatch(back -> Math.abs(change.toMicros() - back) < POLL_LAG_MICROS))
                .flatMap(silence -> incident.facts().stream().filter(fact -> fact.timeMicros() < silence.timeMicros()))
                .anyMatch(fact -> fact instanceof IncidentFact.TookOver earlier
                        && (change instanceof Change.SlotsMoved
                                || change instanceof Change.MasterReplaced replaced
                                        && repeats(replaced, earlier, incident, seen)));
    }

    /** Whether a replacement leaves the roles as an earlier takeover had made them. One that lasts, or is of another shard, is a further failover. */
    private static boolean repeats(
            Change.MasterReplaced change, IncidentFact.TookOver earlier, Incident incident, List<Change> seen) {
        List<Change> opposites = seen.stream()
                .filter(other -> other instanceof Change.MasterReplaced back
                        && back.successor().equals(change.former())
                        && back.former().equals(change.successor())
                        && back.toMicros() > earlier.timeMicros() + POLL_LAG_MICROS)
                .toList();
        return opposites.isEmpty()
                ? isSuccessor(earlier, change, incident)
                : opposites.stream().anyMatch(back -> Math.abs(back.toMicros() - change.toMicros()) < POLL_LAG_MICROS);
    }

    /** Whether a takeover and a replacement have the same successor. One without a known address counts as the same. */
    private static boolean isSuccessor(
            IncidentFact.TookOver takeover, Change.MasterReplaced change, Incident incident) {
        NodeAddress successor = change.successor().withoutBus();
        return successor.equals(incident.addresses().getOrDefault(takeover.replica(), successor));
    }

    /** Whether an incident is only a state through which an operation has passed. An outage is an incident, except for the gap in a planned failover. */
    private static boolean isPartOf(Change.Operated operation, Incident incident) {
        boolean isPlannedGap = (operation.kind() == PlanKind.FAILOVER
                        || operation.kind() == PlanKind.MAINTENANCE
                        || operation.kind().isLayout())
                && incident.isHandover(operation.toMicros());
        boolean isOutage = incident.worst() == HealthState.OUTAGE;
        // over a slow link, polls show the steps of an operation earlier and later than its journal
        long earlyMicros = POLL_LAG_MICROS / (isOutage ? 10 : 2);
        long lateMicros = POLL_LAG_MICROS * (isOutage ? 1 : 2);
        return (!isOutage || isPlannedGap)
                && incident.isResolved()
                && incident.facts().stream().noneMatch(Chronicle::isInterruption)
                && operation.fromMicros() - earlyMicros <= incident.startMicros()
                && incident.endMicros().orElseThrow() <= operation.toMicros() + lateMicros
                && (STOPS_SERVERS.contains(operation.kind())
                        || incident.events()
                                .allMatch(fact -> fact instanceof IncidentFact.NewFinding
                                        || (operation.kind() == PlanKind.FAILOVER
                                                        || operation.kind().isLayout())
                                                && isPause(fact, incident)));
    }

    /** Whether a fact tells that an operation was left unfinished. That stays an incident, although the resumed operation spans it. */
    private static boolean isInterruption(IncidentFact fact) {
        return fact instanceof IncidentFact.NewFinding found
                && found.finding() instanceof ServiceFinding.OperationUnfinished open
                && !open.isUnderWay();
    }

    /** Whether a fact only tells that a server was silent for a while, as it is when a failover pauses it or closes its connections. */
    private static boolean isPause(IncidentFact fact, Incident incident) {
        return incident.hangMicros(fact).isPresent()
                || fact instanceof IncidentFact.ReplicaFailed
                || fact instanceof IncidentFact.Returned
                || fact instanceof IncidentFact.WithoutReplica;
    }

    private static Incident withOperations(Incident incident, List<Change.Operated> operations) {
        long last = incident.endMicros().orElseGet(incident::headlineMicros);
        Stream<IncidentFact> near = operations.stream()
                .filter(operation -> operation.toMicros() >= incident.startMicros() - SHORTLY_BEFORE_MICROS
                        && operation.fromMicros() <= last + EARLY_START_MICROS)
                .map(operation -> operation.isDone() && operation.toMicros() < incident.startMicros() - OVER_MICROS
                        ? new IncidentFact.OwnChangeDone(
                                operation.toMicros(), operation.kind(), operation.setting(), operation.slots())
                        : new IncidentFact.OwnChange(
                                shownMicros(operation, incident),
                                operation.kind(),
                                operation.setting(),
                                operation.slots()));
        List<IncidentFact> facts = Stream.concat(near, incident.facts().stream())
                .sorted(Comparator.comparingLong(IncidentFact::timeMicros))
                .toList();
        return new Incident(
                incident.startMicros(), incident.endMicros(), incident.worst(), facts, incident.addresses());
    }

    /** Dates a change no later than an incident that seems to begin a moment before it. */
    private static long shownMicros(Change.Operated operation, Incident incident) {
        long later = operation.fromMicros() - incident.headlineMicros();
        return later > 0 && later <= EARLY_START_MICROS ? incident.headlineMicros() : operation.fromMicros();
    }
}
