package org.clusterarium.views.timeline;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.SplitBrain;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;

/** Chooses the steps of a story that may begin a {@link Phase}. The others would give the failure a phase or a duration that it did not have. */
final class PhaseSteps {
    private static final Set<StoryKind> FAILURES =
            Set.of(StoryKind.SILENT, StoryKind.STOPPED, StoryKind.PFAIL, StoryKind.FAIL_AGREED);

    private PhaseSteps() {}

    /** @param last the snapshot at the end of the bar */
    static List<StoryStep> of(FailoverStory story, Timeline timeline, DeploymentSnapshot last) {
        DeploymentSnapshot before = timeline.snapshotAt(story.startMicros() - 1);
        // what fails after all nodes were back is a failure of its own
        int afterReturn = story.steps().stream().map(StoryStep::kind).toList().lastIndexOf(StoryKind.ALL_RETURNED) + 1;
        return Stream.of(
                        story.steps().subList(0, afterReturn),
                        story.steps().subList(afterReturn, story.steps().size()))
                .flatMap(part -> withoutReplicaFailures(part, timeline).stream())
                .filter(step -> !isUnknownToSentinels(step, last))
                .filter(step -> !isOvertakenByElection(step, story))
                .filter(step -> !isEarlierSwitch(step, before))
                .filter(step -> !isSdownOfEarlierLoss(step, before))
                .toList();
    }

    /** Leaves out what happens to replicas and Sentinels if a master fails, too. The phases and their durations are then those of the master. */
    private static List<StoryStep> withoutReplicaFailures(List<StoryStep> steps, Timeline timeline) {
        Predicate<StoryStep> isOfReplica = step -> step.subject()
                .filter(node -> isReplicaOrSentinel(node, timeline.snapshotAt(step.timeMicros() - 1)))
                .isPresent();
        Predicate<StoryStep> isFailure = step -> FAILURES.contains(step.kind());
        Predicate<StoryStep> isFailureOfReplica = isFailure.and(isOfReplica);
        boolean hasMasterFailed = steps.stream().anyMatch(isFailure.and(isOfReplica.negate()));
        return steps.stream()
                .filter(step -> !isFailureOfReplica.test(step)
                        || !hasMasterFailed && !isAnyMasterOff(timeline.snapshotAt(step.timeMicros())))
                .toList();
    }

    private static boolean isReplicaOrSentinel(NodeId node, DeploymentSnapshot then) {
        return then.topology().node(node).filter(ClusterNode::isReplica).isPresent()
                || then.sentinels().byKey(node).isPresent();
    }

    /** Whether a step promotes a replica while Sentinels still send clients to the former master, as after REPLICAOF NO ONE by hand. */
    private static boolean isUnknownToSentinels(StoryStep step, DeploymentSnapshot now) {
        return step.kind() == StoryKind.PROMOTED
                && step.subject()
                        .flatMap(now.topology()::node)
                        .filter(former ->
                                !now.answers(former.id()) && now.sentinels().stillSendClientsTo(former.address()))
                        .isPresent();
    }

    /** Whether a Sentinel that was away learns of a master that was promoted before this failure. */
    private static boolean isEarlierSwitch(StoryStep step, DeploymentSnapshot before) {
        return step.news()
                .filter(news -> news.event().equals("+switch-master"))
                .flatMap(ParsedSentinelEvent::subject)
                .flatMap(server -> before.topology().node(AddressId.of(server)))
                .filter(ClusterNode::isMaster)
                .isPresent();
    }

    /** Whether one Sentinel lacks a majority, while another one is elected at once. A new Sentinel does not count those that died before it came. */
    private static boolean isOvertakenByElection(StoryStep step, FailoverStory story) {
        return step.kind() == StoryKind.TOO_FEW_SENTINELS
                && story.steps().stream()
                        .filter(other ->
                                Math.abs(other.timeMicros() - step.timeMicros()) <= Timeline.FIRST_POLLS_MICROS)
                        .flatMap(other -> other.news().stream())
                        .anyMatch(news -> news.event().equals("+elected-leader"));
    }

    /** Whether a lab knows that a master is off, which the other nodes may not have noticed yet. */
    private static boolean isAnyMasterOff(DeploymentSnapshot snapshot) {
        return snapshot.topology().owners().stream()
                .anyMatch(master -> snapshot.process(master.id()).isHalted());
    }

    /** Whether Sentinels report a replica that was off before this failure. They do so again for a former master, some seconds after they have replaced it. */
    private static boolean isSdownOfEarlierLoss(StoryStep step, DeploymentSnapshot before) {
        return Phase.isAboutReplica(step)
                && step.news().filter(news -> news.event().equals("+sdown")).isPresent()
                && Phase.lostNode(step)
                        .filter(node -> before.process(node) == ProcessState.KILLED)
                        .isPresent();
    }

    /** Whether a step stops a node or cuts it off. */
    static boolean takesAway(StoryStep step) {
        return FAILURES.contains(step.kind())
                || step.fault()
                        .filter(fault -> fault instanceof Fault.OfProcesses || fault instanceof Fault.Cut)
                        .isPresent();
    }

    /** Whether the steps of a phase take replicas away, and no master. A cut does not count, because the nodes behind it are not down. */
    static boolean hitOnlyReplicas(List<StoryStep> steps, Phase phase, Timeline timeline) {
        DeploymentSnapshot before = timeline.snapshotAt(phase.fromMicros() - 1);
        List<ClusterNode> hit = steps.stream()
                .filter(step -> phase.fromMicros() <= step.timeMicros() && step.timeMicros() <= phase.toMicros())
                .flatMap(step -> hitBy(step, before))
                .flatMap(node -> before.topology().node(node).stream())
                .toList();
        return !hit.isEmpty()
                && hit.stream().allMatch(ClusterNode::isReplica)
                && steps.stream().flatMap(step -> step.fault().stream()).noneMatch(Fault.Cut.class::isInstance);
    }

    private static Stream<NodeId> hitBy(StoryStep step, DeploymentSnapshot before) {
        if (step.kind() != StoryKind.FAULT) {
            return step.subject().filter(any -> FAILURES.contains(step.kind())).stream();
        }
        return before.hosts().stream()
                .flatMap(host -> host.nodes().stream()
                        .filter(node ->
                                step.fault().orElseThrow().isFor(host.host().name(), node)));
    }

    /** Whether only links of plain replication are cut, and the client could write throughout the phase. */
    static boolean isHarmlessCut(List<StoryStep> steps, Phase phase, DeploymentSnapshot now) {
        return SplitBrain.isUnwatched(now)
                && now.probe().acknowledged() > 0
                && steps.stream()
                        .filter(PhaseSteps::takesAway)
                        .allMatch(step ->
                                step.fault().filter(Fault.Cut.class::isInstance).isPresent())
                && now.probe().outages().stream()
                        .noneMatch(outage -> outage.fromMicros() < phase.toMicros()
                                && outage.toMicros().orElse(Long.MAX_VALUE) > phase.fromMicros());
    }
}
