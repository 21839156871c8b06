package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;

/** Finds the moment at which the picture shows an event. Nodes are drawn as the last poll saw them, and that poll can be older than the event. */
public final class ShownMoments {
    /** The poll that shows an event follows within this time, in microseconds. */
    public static final long NEXT_POLL_MICROS = 2_000_000;
    /** A hang is dated back to its start, and shows when a question has timed out. */
    private static final long MAX_UNNOTICED_MICROS = 10_000_000;
    /** The processes that one fault hits stop within this time. */
    private static final long ONE_FAULT_MICROS = 250_000;

    private ShownMoments() {}

    /**
     * Returns the time of the first poll from a moment on that shows the nodes as stopped which stop at that moment.
     *
     * @param maxWaitMicros how much later the poll may be
     * @return empty if there is no such poll
     */
    public static OptionalLong nextPoll(Timeline timeline, long micros, long maxWaitMicros) {
        List<TraceEvent> events = eventsAt(timeline, micros);
        return firstPoll(timeline, micros, maxWaitMicros, poll -> !missesStop(poll, events));
    }

    /** Like {@link #nextPoll}, for the returns, the new roles and the changes of the served slots at that moment. */
    public static OptionalLong nextPollOfChanges(Timeline timeline, long micros, long maxWaitMicros) {
        List<TraceEvent> events = eventsAt(timeline, micros);
        long shownMicros = borderShownMicros(timeline, micros);
        return firstPoll(
                timeline,
                micros,
                maxWaitMicros,
                poll -> poll.timeMicros() >= shownMicros && !missesChange(poll, events));
    }

    /** When a poll first shows the stretches that begin at a moment; the moment itself if none does. */
    private static long borderShownMicros(Timeline timeline, long micros) {
        return Disruption.upTo(timeline, micros).stream()
                .filter(Disruption::isProven)
                .flatMap(one -> Stream.concat(Stream.of(one.start()), one.end().stream()))
                .filter(border -> border.micros() == micros)
                .mapToLong(Disruption.Border::shownMicros)
                .reduce(micros, Math::max);
    }

    private static OptionalLong firstPoll(
            Timeline timeline, long micros, long maxWaitMicros, Predicate<DeploymentSnapshot> shows) {
        return timeline.snapshots(micros, micros + maxWaitMicros).stream()
                .filter(shows)
                .mapToLong(DeploymentSnapshot::timeMicros)
                .findFirst();
    }

    /** Returns the moment itself, unless a node stops at it and is still drawn as answering. Then it returns the time of the poll that shows the stop. */
    public static long afterStops(Timeline timeline, long micros) {
        return missesStop(timeline.snapshotAt(micros), eventsAt(timeline, micros))
                ? nextPoll(timeline, micros, MAX_UNNOTICED_MICROS).orElse(micros)
                : micros;
    }

    /** Returns the moment itself, unless a return, a new role or a change of the served slots at it is not drawn yet. Then it returns the time of the poll that shows it. */
    public static long afterChanges(Timeline timeline, long micros) {
        List<TraceEvent> events = eventsAt(timeline, micros);
        return missesChange(timeline.snapshotAt(micros), events) || borderShownMicros(timeline, micros) > micros
                ? nextPollOfChanges(timeline, micros, NEXT_POLL_MICROS).orElse(micros)
                : micros;
    }

    /** Returns a poll without the answers of the nodes that were killed or paused between it and a moment. The copy has the time of the last stop. Without a stop, it returns the same object. */
    public static DeploymentSnapshot withStops(DeploymentSnapshot poll, Timeline timeline, long micros) {
        DeploymentSnapshot now = poll;
        for (TraceEvent event : timeline.events(Math.min(poll.timeMicros(), micros) + 1, micros + 1)) {
            if (event instanceof TraceEvent.FaultInjected injected
                    && injected.fault() instanceof Fault.OfProcesses fault) {
                now = switch (fault.change()) {
                    case KILL -> halted(now, fault::isFor, ProcessState.KILLED, event.timeMicros());
                    case PAUSE -> halted(now, fault::isFor, ProcessState.PAUSED, event.timeMicros());
                    default -> now;
                };
            } else if (event instanceof TraceEvent.ProcessChanged change
                    && change.state().isHalted()) {
                now = halted(now, (host, node) -> node.equals(change.node()), change.state(), event.timeMicros());
            }
        }
        return now.sentinels().isEmpty() ? now : withoutKilledSentinels(now, timeline, micros);
    }

    private static DeploymentSnapshot halted(
            DeploymentSnapshot poll, BiPredicate<String, NodeId> isHit, ProcessState state, long micros) {
        Map<NodeId, String> hosts = poll.hostNames();
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>(poll.nodes());
        nodes.replaceAll((id, status) -> !status.process().isHalted() && isHit.test(hosts.getOrDefault(id, ""), id)
                ? status.silent(state)
                : status);
        if (nodes.equals(poll.nodes())) {
            return poll;
        }
        SlotSet lost = SlotSet.union(nodes.values().stream()
                .filter(status -> !status.reachable())
                .map(status -> poll.topology().slotsOf(status.id())));
        ClusterHealth was = poll.health();
        ClusterHealth health = new ClusterHealth(was.ok(), was.coveredSlots().minus(lost), was.currentEpoch());
        return new DeploymentSnapshot(
                micros,
                poll.topology(),
                poll.hosts(),
                nodes,
                health,
                poll.probe(),
                poll.views(),
                poll.links(),
                poll.sentinels(),
                poll.stretches());
    }

    /** Sentinels that die together with a master cannot replace it. Their reports can be older than the poll that shows the dead master. */
    private static DeploymentSnapshot withoutKilledSentinels(DeploymentSnapshot poll, Timeline timeline, long micros) {
        List<NodeAddress> killed = new ArrayList<>();
        for (TraceEvent event : timeline.events(micros - NEXT_POLL_MICROS, micros + 1)) {
            if (event instanceof TraceEvent.FaultInjected injected
                    && injected.fault() instanceof Fault.OfHost fault
                    && fault.endsProcesses()) {
                poll.sentinels().all().stream()
                        .filter(one -> one.answers() && one.asOfMicros() < event.timeMicros() + ONE_FAULT_MICROS)
                        .map(SentinelReports.SentinelReport::address)
                        .filter(address -> isOn(fault.host(), address, poll))
                        .forEach(killed::add);
            }
        }
        return killed.isEmpty() ? poll : poll.with(poll.sentinels().after(killed::contains));
    }

    private static boolean isOn(String name, NodeAddress address, DeploymentSnapshot poll) {
        return poll.hosts().stream().anyMatch(host -> host.host().name().equals(name) && host.has(address));
    }

    private static boolean missesChange(DeploymentSnapshot poll, List<TraceEvent> events) {
        return events.stream().anyMatch(event -> switch (event) {
            case TraceEvent.ProcessChanged it ->
                it.state() == ProcessState.RUNNING && poll.process(it.node()).isHalted();

            case TraceEvent.Promoted it ->
                poll.topology().node(it.node()).filter(ClusterNode::isReplica).isPresent();
            case TraceEvent.BecameReplica it ->
                poll.topology()
                        .node(it.node())
                        .filter(node -> !node.masterId().equals(Optional.of(it.master())))
                        .isPresent();
            default -> false;
        });
    }

    private static List<TraceEvent> eventsAt(Timeline timeline, long micros) {
        List<TraceEvent> events = timeline.events(micros, micros + 1);
        return events.stream().anyMatch(event -> event instanceof TraceEvent.FaultInjected)
                ? timeline.events(micros, micros + ONE_FAULT_MICROS)
                : events;
    }

    /** Whether one of the events stops a node that still answers in this poll. */
    private static boolean missesStop(DeploymentSnapshot poll, List<TraceEvent> events) {
        return events.stream().anyMatch(event -> switch (event) {
            case TraceEvent.ProcessChanged it -> it.state() != ProcessState.RUNNING && poll.answers(it.node());
            // a host counts as running until its Sentinel has missed a poll
            case TraceEvent.FaultInjected it ->
                it.fault() instanceof Fault.OfHost fault
                        && fault.endsProcesses()
                        && poll.sentinels().answering().stream().anyMatch(address -> isOn(fault.host(), address, poll));
            case TraceEvent.Answering it ->
                !it.answers()
                        && poll.sentinels()
                                .byKey(it.node())
                                .map(SentinelReports.SentinelReport::answers)
                                .orElseGet(() -> poll.answers(it.node()));
            default -> false;
        });
    }

    /** Whether a fault or a repair was injected between two moments, both included. */
    public static boolean hasFault(Timeline timeline, long fromMicros, long toMicros) {
        return fromMicros <= toMicros
                && timeline.events(fromMicros, toMicros + 1).stream()
                        .anyMatch(TraceEvent.FaultInjected.class::isInstance);
    }

    /**
     * How much later the picture shows an event of a Sentinel. In one microsecond, a Sentinel can find a master objectively down, ask to lead, and vote for
     * itself. Each of these needs a moment of its own, at which playback can rest.
     */
    public static long lagMicros(String sentinelEvent) {
        return switch (sentinelEvent) {
            case "+try-failover" -> 1;
            case "+vote-for-leader" -> 2;
            default -> 0;
        };
    }
}
