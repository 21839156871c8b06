package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** The steps of a story that tell whether clients are served. They word the borders of {@link Disruption}s, and nothing else. */
final class ServiceStory {
    /** Masters that stop or begin to serve within this time get one step. */
    private static final long TOGETHER_MICROS = 100_000;

    /** At the end of a failover the masters come back one after the other, which is not worth a step. */
    private static final long LASTING_MICROS = 250_000;

    private final Timeline timeline;
    private final List<Disruption> disruptions;
    private final long nowMicros;
    private final boolean hasSlots;

    /** The borders that are not told yet. */
    private final NavigableSet<Long> borders = new TreeSet<>();

    private Map<NodeId, WriteObstacle> refusing = Map.of();
    private List<Service> contests = List.of();
    private int answering;

    /** The most slots that answered before the story or during it. A story can begin in an outage. */
    private int mostAnswering;

    ServiceStory(Timeline timeline, long startMicros, long nowMicros) {
        this.timeline = timeline;
        this.nowMicros = Math.min(nowMicros, timeline.endMicros());
        disruptions = Disruption.upTo(timeline, nowMicros).stream()
                .filter(one -> one.isProven() && one.toMicros() >= startMicros)
                .toList();
        hasSlots = timeline.snapshotAt(startMicros).topology().has(Capability.SLOTS);
        for (Disruption one : disruptions) {
            borders.add(Math.max(startMicros, one.fromMicros()));
            one.end().ifPresent(end -> borders.add(end.micros()));
        }
        answering = answeringAt(startMicros - 1);
        mostAnswering = answering;
        contests = contestsAt(startMicros - 1);
    }

    /** Takes the next border before a moment; empty if there is none. */
    Optional<Long> nextBefore(long micros) {
        return borders.isEmpty() || borders.first() >= micros ? Optional.empty() : Optional.of(borders.removeFirst());
    }

    /** The steps of the border that was taken last. */
    List<StoryStepBuilder> stepsAt(long micros) {
        List<StoryStepBuilder> steps = new ArrayList<>();
        addRefusals(micros, steps);
        long nextMicros = borders.isEmpty() ? Long.MAX_VALUE : borders.first();
        if (nextMicros > micros + TOGETHER_MICROS) {
            addSlots(micros, Math.min(nextMicros, nowMicros) - micros, steps);
        }
        List<Service> earlier = contests;
        contests = contestsAt(micros);
        contests.stream().filter(one -> !earlier.contains(one)).forEach(one -> steps.add(split(one, micros)));
        return steps;
    }

    /** Whether no key is contested, and none is refused that was served when the story began. All steps up to then must have been told. */
    boolean isRestored(long micros) {
        return answering >= mostAnswering
                && answeringAt(micros) >= mostAnswering
                && refusing.isEmpty()
                && lastingAt(micros).stream().allMatch(one -> hasSlots && one.has(Cause.NO_MASTER));
    }

    /** Whether the ledger has proven a disruption of this kind and master that begins by a moment, and lasts beyond an earlier one. */
    boolean hasAny(Predicate<Disruption> kind, NodeId master, long fromMicros, long toMicros) {
        return disruptions.stream()
                .anyMatch(one -> kind.test(one)
                        && one.masters().contains(master)
                        && one.fromMicros() <= toMicros
                        && one.toMicros() > fromMicros);
    }

    private List<Disruption> lastingAt(long micros) {
        return disruptions.stream().filter(one -> one.lastsAt(micros)).toList();
    }

    private int answeringAt(long micros) {
        return HashSlot.COUNT
                - SlotSet.union(lastingAt(micros).stream()
                                .filter(one -> hasSlots
                                        && one.cause()
                                                .filter(Cause::stopsAnswers)
                                                .isPresent())
                                .map(Disruption::slots))
                        .size();
    }

    private List<Service> contestsAt(long micros) {
        return lastingAt(micros).stream()
                .map(Disruption::service)
                .filter(Service.Contested.class::isInstance)
                .distinct()
                .toList();
    }

    private void addSlots(long micros, long lastingMicros, List<StoryStepBuilder> steps) {
        int now = answeringAt(micros);
        if (now < answering) {
            steps.add(new StoryStepBuilder(StoryKind.SLOTS_LOST, micros).count(now, 0));
        } else if (now >= mostAnswering && answering < mostAnswering) {
            steps.add(new StoryStepBuilder(StoryKind.SLOTS_COVERED, micros).count(now, 0));
        } else if (now > answering && now < mostAnswering && lastingMicros >= LASTING_MICROS) {
            steps.add(new StoryStepBuilder(StoryKind.SLOTS_PARTLY_COVERED, micros).count(now, 0));
        }
        answering = now;
        mostAnswering = Math.max(mostAnswering, now);
    }

    private void addRefusals(long micros, List<StoryStepBuilder> steps) {
        Map<NodeId, WriteObstacle> earlier = refusing;
        refusing = new TreeMap<>();
        lastingAt(micros)
                .forEach(one ->
                        obstacle(one).ifPresent(it -> refusing.put(one.masters().getFirst(), it)));
        refusing.forEach((master, obstacle) -> {
            if (earlier.get(master) != obstacle) {
                steps.add(new StoryStepBuilder(StoryKind.REFUSES, micros)
                        .subject(master)
                        .obstacle(obstacle));
            }
        });
        for (NodeId master : earlier.keySet()) {
            if (!refusing.containsKey(master)) {
                StoryStepBuilder end = new StoryStepBuilder(StoryKind.ACCEPTS, micros).count(refusing.size(), 0);
                steps.add(servesAgain(master, micros) ? end.subject(master) : end);
            }
        }
    }

    /** Why a master refuses by its own word; empty for other disruptions. */
    private Optional<WriteObstacle> obstacle(Disruption refusal) {
        DeploymentSnapshot proof = timeline.snapshotAt(refusal.start().shownMicros());
        return refusal.cause()
                .filter(cause -> cause != Cause.CLUSTER_DOWN && cause != Cause.ACL_READS)
                .flatMap(cause -> refusal.masters().stream()
                        .flatMap(master -> Stream.ofNullable(proof.nodes().get(master)))
                        .flatMap(status -> status.obstacles().stream())
                        .filter(obstacle -> obstacle.cause().equals(Optional.of(cause)))
                        .sorted()
                        .findFirst());
    }

    /** A refusal also ends when its master is lost or replaced. */
    private boolean servesAgain(NodeId master, long micros) {
        return disruptions.stream()
                .filter(one -> one.toMicros() == micros && one.masters().contains(master))
                .anyMatch(one -> {
                    DeploymentSnapshot then =
                            timeline.snapshotAt(one.end().orElseThrow().shownMicros());
                    return then.stretches().stream()
                                    .filter(next -> next.shard().number() == one.shard()
                                            && !next.slots().and(one.slots()).isEmpty())
                                    .allMatch(next -> next.service().equals(Service.SERVED))
                            && then.topology()
                                    .node(master)
                                    .filter(node -> then.acceptsWrites(master)
                                            && then.topology().isServing(node)
                                            && !then.sentinels().haveReplaced(node))
                                    .isPresent();
                });
    }

    /** The successor is the rival that was promoted last, or else the one that the Sentinels have not replaced. */
    private StoryStepBuilder split(Service contest, long micros) {
        List<NodeId> pair = Disruption.mastersOf(contest);
        DeploymentSnapshot then = timeline.snapshotAt(micros);
        NodeId successor = timeline.events(Long.MIN_VALUE, micros + 1).reversed().stream()
                .flatMap(event -> event instanceof TraceEvent.Promoted it ? Stream.of(it.node()) : Stream.empty())
                .filter(pair::contains)
                .findFirst()
                .orElseGet(() -> then.topology()
                                .node(pair.getFirst())
                                .filter(node ->
                                        node.isReplica() || then.sentinels().haveReplaced(node))
                                .isPresent()
                        ? pair.getLast()
                        : pair.getFirst());
        return new StoryStepBuilder(StoryKind.SPLIT_BRAIN, micros)
                .subject(pair.get(1 - pair.indexOf(successor)))
                .actor(successor);
    }
}
