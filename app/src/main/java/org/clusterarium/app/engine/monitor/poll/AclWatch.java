package org.clusterarium.app.engine.monitor.poll;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.clusterarium.app.engine.monitor.survey.AclProbes;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.investigate.CommandStatistics;
import org.clusterarium.model.migration.WriteCommands;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Adds {@link WriteObstacle#ACL} and {@link WriteObstacle#ACL_READS} to the snapshots. The counts of commands give the signs: someone has changed the ACL, or a master refuses commands. Only then is its
 * ACL read. Thread-safe; no method blocks.
 */
final class AclWatch implements CommandCounts.Reader {
    /** Servers before 7.0 count all subcommands of ACL as one. */
    private static final Set<String> CHANGES = Set.of("acl", "acl|setuser", "acl|deluser", "acl|load");

    /** One refused write is a mistake of a client. It takes refusals in this many counts in a row. */
    private static final int MIN_REFUSING_COUNTS = 2;

    /** An older entry of the ACL log does not explain the latest refusals. */
    private static final Duration RECENT = Duration.ofSeconds(10);

    private final ClusterGateway gateway;
    private final Time time;
    private final SurveyedAcl surveyed;
    private final Runnable changed;
    private final Map<NodeId, Master> masters = new ConcurrentHashMap<>();

    /** The masters that refused when their rules were last read. Unlike those rules, this outlasts a silence. */
    private final Set<NodeId> refusing = ConcurrentHashMap.newKeySet();

    private volatile long polledMicros;

    /**
     * @param surveyed tells whether this user may read the ACL of a server, which logs each refusal
     * @param changed called when the next snapshot would differ
     */
    AclWatch(ClusterGateway gateway, Time time, SurveyedAcl surveyed, Runnable changed) {
        this.gateway = gateway;
        this.time = time;
        this.surveyed = surveyed;
        this.changed = changed;
    }

    @Override
    public void noteCounts(NodeId id, NodeAddress address, List<CommandStatistics> counts) {
        if (!surveyed.showsAcl(id)) {
            return;
        }
        Master master = masters.computeIfAbsent(id, first -> new Master());
        if (master.isJudged.compareAndSet(false, true)) {
            CompletableFuture.runAsync(() -> master.judge(address, counts), work -> time.start("acl-probe", work))
                    .whenComplete((done, closed) -> master.isJudged.set(false));
        }
    }

    /** Whether a master refused before a silence, and its rules have not been read since. */
    boolean awaitsProbe(NodeId id) {
        return refusing.contains(id) && surveyed.showsAcl(id) && refusalsOf(id).isEmpty();
    }

    private Optional<Set<WriteObstacle>> refusalsOf(NodeId id) {
        return Optional.ofNullable(masters.get(id)).flatMap(master -> master.refuses);
    }

    DeploymentSnapshot addTo(DeploymentSnapshot polled) {
        masters.forEach((id, master) -> master.refuses.ifPresent(found -> {
            if (found.isEmpty()) {
                refusing.remove(id);
            } else {
                refusing.add(id);
            }
        }));
        refusing.retainAll(polled.nodes().keySet());
        if (polled.timeMicros() - polledMicros
                > Tolerances.answerMicros(polled.nodes().size())) {
            // this program has slept
            masters.keySet().removeAll(refusing);
        }
        polledMicros = polled.timeMicros();
        masters.keySet()
                .removeIf(id -> !polled.answers(id)
                        || polled.topology()
                                .node(id)
                                .filter(ClusterNode::isMaster)
                                .isEmpty());
        return mark(mark(polled, WriteObstacle.ACL), WriteObstacle.ACL_READS);
    }

    private DeploymentSnapshot mark(DeploymentSnapshot polled, WriteObstacle obstacle) {
        return polled.withObstacle(
                obstacle,
                status -> refusalsOf(status.id())
                        .orElseGet(() -> inherited(status.id(), polled))
                        .contains(obstacle));
    }

    /** A new master refuses from its first moment what its ACL forbade while it was a replica. */
    private Set<WriteObstacle> inherited(NodeId id, DeploymentSnapshot polled) {
        Set<WriteObstacle> forbidden = surveyed.forbiddenOnReplica(id);
        return !forbidden.isEmpty()
                        && polled.answers(id)
                        && polled.topology()
                                .node(id)
                                .filter(ClusterNode::isMaster)
                                .isPresent()
                ? forbidden
                : Set.of();
    }

    private static long sum(
            List<CommandStatistics> counts, Predicate<String> commands, ToLongFunction<CommandStatistics> figure) {
        return counts.stream()
                .filter(one -> commands.test(one.command()))
                .mapToLong(figure)
                .sum();
    }

    /** Only the thread that has set {@link #isJudged} uses the fields that are not volatile. */
    private final class Master {
        final AtomicBoolean isJudged = new AtomicBoolean();
        /** Empty until its rules have been read. */
        volatile Optional<Set<WriteObstacle>> refuses = Optional.empty();

        private List<CommandStatistics> last = List.of();
        private Optional<WriteCommands> writes = Optional.empty();
        private long changes = -1;
        private int refusingCounts;
        private Set<WriteObstacle> forbidden = Set.of();

        void judge(NodeAddress address, List<CommandStatistics> counts) {
            AclProbes probes = new AclProbes(gateway, time, address);

            refusingCounts = refusesAllWrites(counts, probes) ? refusingCounts + 1 : 0;
            last = counts;
            if (CommandCounts.calls(counts, CHANGES) != changes) {
                readRules(counts, probes);
            }
            boolean deniesWrites = refusingCounts >= MIN_REFUSING_COUNTS
                    && (probes.hasDeniedWrites(RECENT) || probes.hasDeniedKeys(RECENT))
                    && !probes.isFenced();
            Set<WriteObstacle> refusesNow = new HashSet<>(forbidden);
            if (deniesWrites) {
                refusesNow.add(WriteObstacle.ACL);
            }
            if ((changes >= 0 || deniesWrites) && !refuses.equals(Optional.of(refusesNow))) {
                refuses = Optional.of(refusesNow);
                changed.run();
            }
        }

        private void readRules(List<CommandStatistics> counts, AclProbes probes) {
            Optional<Set<WriteObstacle>> forbids = probes.forbiddenToAll();
            if (forbids.isEmpty()) {
                // the next count reads the rules again
                return;
            }
            forbidden = forbids.get();
            // before 7.0 that question itself counts as a change
            boolean hasCountedItself =
                    counts.stream().noneMatch(one -> one.command().contains("|"));
            changes = CommandCounts.calls(counts, CHANGES) + (hasCountedItself ? 1 : 0);
        }

        /** Whether the master has refused writes since the last count, for any reason, and has run none. */
        private boolean refusesAllWrites(List<CommandStatistics> counts, AclProbes probes) {
            if (last.isEmpty() || growth(counts, any -> true, CommandStatistics::refused) <= 0) {
                return false;
            }
            writes = writes.or(probes::writeCommands);
            return writes.filter(known -> growth(counts, known::contains, CommandStatistics::refused) > 0
                            && growth(counts, known::contains, CommandStatistics::calls) == 0)
                    .isPresent();
        }

        private long growth(
                List<CommandStatistics> counts, Predicate<String> commands, ToLongFunction<CommandStatistics> figure) {
            return sum(counts, commands, figure) - sum(last, commands, figure);
        }
    }
}
