package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.RealSite.Node;
import org.clusterarium.app.engine.monitor.truth.RealWriter.Answer;
import org.clusterarium.app.engine.monitor.truth.RealWriter.Attempt;
import org.clusterarium.app.engine.monitor.truth.RealWriter.Subject;
import org.clusterarium.app.engine.monitor.truth.WatchedServers.Said;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** What the writer knows of some keys at each moment. Between two attempts, a server may have given the answer of either. */
final class RealKeys {
    private static final long STEP_MICROS = RealWriter.GAP.toNanos() / 1_000;

    /** An answer that took longer may have waited for the end of a pause or a hang. */
    private static final long SLOW_MICROS = 3 * STEP_MICROS;

    private static final Map<Cause, String> ERRORS = Map.of(
            Cause.CLUSTER_DOWN,
            "CLUSTERDOWN",
            Cause.MEMORY,
            "OOM",
            Cause.REPLICAS,
            "NOREPLICAS",
            Cause.DISK,
            "MISCONF");

    final Subject subject;
    final List<Attempt> attempts;
    private final boolean isSlot;
    private final Set<NodeId> servers;
    private final NavigableMap<Long, Outlook> outlooks = new TreeMap<>();

    /** All that each server and Sentinel may have answered at one moment. */
    record Outlook(Map<NodeAddress, Set<Answer>> servers, Map<NodeAddress, Set<Answer>> sentinels) {
        boolean may(NodeAddress server, Predicate<Answer> answer) {
            return servers.getOrDefault(server, Set.of(Answer.NONE)).stream().anyMatch(answer);
        }

        boolean mayBeServed() {
            return servers.keySet().stream()
                    .anyMatch(server -> may(server, Answer.SERVED::equals) && mayBeNamed(server));
        }

        /** Whether each master that clients are sent to may have given such an answer. */
        boolean mayAll(Predicate<Answer> refusal) {
            return servers.keySet().stream().allMatch(server -> may(server, refusal) || !isNamed(server));
        }

        boolean mayBeRefused() {
            return mayAll(answer -> !answer.equals(Answer.SERVED));
        }

        boolean mayBeOutage() {
            return mayBeRefused()
                    || servers.keySet().stream()
                                    .filter(server -> may(server, RealKeys::accepts))
                                    .count()
                            > 1;
        }

        boolean isContested() {
            return servers.keySet().stream()
                            .filter(server -> !may(server, answer -> !accepts(answer)))
                            .count()
                    > 1;
        }

        /** Whether a server may have had a pause or an ACL. */
        boolean needsProbe() {
            return servers.values().stream()
                    .flatMap(Set::stream)
                    .anyMatch(answer -> answer.has("NOPERM")
                            || answer.write().equals(RealWriter.SILENT) && !answer.equals(Answer.NONE));
        }

        boolean hasSilence() {
            return servers.values().stream().anyMatch(answers -> answers.contains(Answer.NONE));
        }

        /** Without a Sentinel that answers, clients may know any master. */
        private boolean mayBeNamed(NodeAddress server) {
            return sentinels.values().stream().allMatch(answers -> answers.contains(Answer.NONE))
                    || sentinels.values().stream().anyMatch(answers -> answers.contains(naming(server)));
        }

        private boolean isNamed(NodeAddress server) {
            return sentinels.values().stream().allMatch(Set.of(Answer.NONE)::equals)
                    || sentinels.containsValue(Set.of(naming(server)));
        }

        private static Answer naming(NodeAddress server) {
            return new Answer(server.hostAndPort(), server.hostAndPort());
        }

        boolean mayHave(Cause cause, Optional<NodeAddress> master) {
            Predicate<Answer> reason = answer -> switch (cause) {
                case LOST, PAUSED -> answer.write().equals(RealWriter.SILENT);
                // a small file is loaded between two attempts
                case LOADING -> answer.has("LOADING") || answer.equals(Answer.NONE);
                case NO_MASTER, READ_ONLY -> !accepts(answer);
                case ACL -> answer.write().equals("NOPERM");
                case ACL_READS -> answer.read().equals("NOPERM");
                default -> answer.has(ERRORS.getOrDefault(cause, cause.name()));
            };
            return master.stream().allMatch(named -> may(named, reason))
                    && (cause.stopsWrites() ? mayAll(answer -> !accepts(answer)) : mayBeRefused());
        }
    }

    RealKeys(boolean isSlot, Subject subject, List<Attempt> attempts) {
        this.isSlot = isSlot;
        this.subject = subject;
        this.attempts = attempts;
        Map<Node, List<Attempt>> lanes = attempts.stream().collect(Collectors.groupingBy(Attempt::node));
        servers = lanes.keySet().stream()
                .map(node -> AddressId.of(node.address()))
                .collect(Collectors.toSet());
        lanes.values().forEach(this::spread);
    }

    private void spread(List<Attempt> lane) {
        for (int i = 0; i < lane.size(); i++) {
            Attempt attempt = lane.get(i);
            Attempt before = lane.get(Math.max(0, i - 1));
            // a server can have come back while the writer still waited
            long fromMicros =
                    i == 0 || before.answer().has(RealWriter.SILENT) ? before.sentMicros() : before.answeredMicros();
            long toMicros = i + 1 < lane.size() ? lane.get(i + 1).sentMicros() : attempt.answeredMicros();
            Set<Answer> possible = new HashSet<>(List.of(attempt.answer()));
            if (attempt.answeredMicros() - attempt.sentMicros() > SLOW_MICROS
                            && !attempt.answer().has(RealWriter.SILENT)
                    || toMicros - attempt.answeredMicros() > SLOW_MICROS) {
                possible.add(Answer.NONE);
            }
            if (attempt.answer().has("ASK")) {
                possible.add(Answer.SERVED);
            }
            for (long step = fromMicros / STEP_MICROS; step <= toMicros / STEP_MICROS; step++) {
                Outlook outlook = outlooks.computeIfAbsent(
                        step * STEP_MICROS,
                        _ -> new Outlook(
                                new TreeMap<>(NodeAddress.BY_HOST_AND_PORT),
                                new TreeMap<>(NodeAddress.BY_HOST_AND_PORT)));
                (attempt.node().isSentinel() ? outlook.sentinels() : outlook.servers())
                        .computeIfAbsent(attempt.node().address(), _ -> new HashSet<>())
                        .addAll(possible);
            }
        }
    }

    static boolean accepts(Answer answer) {
        return answer.write().equals(RealWriter.OK);
    }

    /** What the ledger says about these keys. Servers that it cannot yet place are shards of their own, so there can be several. */
    List<Stretch> stretchesIn(DeploymentSnapshot snapshot) {
        return snapshot.stretches().stream()
                .filter(stretch -> isSlot
                        ? stretch.slots().contains(subject.slot())
                        : stretch.shard().servers().stream().anyMatch(servers::contains))
                .toList();
    }

    boolean hasAll(List<NodeId> some) {
        return servers.containsAll(some);
    }

    /** The last moment for which the writer has all its answers. */
    long endMicros() {
        return attempts.getLast().sentMicros();
    }

    /** Whether this holds for some moment of the span. */
    boolean was(Predicate<Outlook> state, long fromMicros, long toMicros) {
        return fromMicros <= toMicros
                && outlooks.subMap(fromMicros - STEP_MICROS, true, toMicros, true).values().stream()
                        .anyMatch(state);
    }

    /** Each change of what a node answers. */
    Stream<Said<String>> changes() {
        Map<Node, Answer> last = new HashMap<>();
        List<Said<String>> changes = new ArrayList<>();
        for (Attempt attempt : attempts) {
            if (!attempt.answer().equals(last.put(attempt.node(), attempt.answer()))) {
                changes.add(new Said<>(attempt.sentMicros(), this + " at " + attempt.node() + ": " + attempt.answer()));
            }
        }
        return changes.stream();
    }

    @Override
    public String toString() {
        return isSlot ? "slot " + subject.slot() : "shard " + subject.shard();
    }
}
