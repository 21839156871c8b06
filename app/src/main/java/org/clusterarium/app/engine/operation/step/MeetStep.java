package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Agreement;
import org.clusterarium.model.operation.Handshakes;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/**
 * {@link PlanStep.Meet}. Repeats CLUSTER MEET until the nodes know each other.
 * A server silently drops a handshake that is not complete within the node timeout ({@code cluster.c}, clusterCron).
 */
record MeetStep(PlanStep.Meet step) implements Step {
    private static final Duration MEET_INTERVAL = Duration.ofSeconds(1);

    /** The CLUSTER MEET command. It names the bus port only if that is not the default, because servers before 4.0 accept no third argument. */
    static NodeCommand command(NodeAddress other) {
        String port = Integer.toString(other.port());
        boolean isDefault = other.busPort() == 0 || other.busPort() == other.port() + NodeAddress.BUS_PORT_OFFSET;
        return isDefault
                ? NodeCommand.of("CLUSTER", "MEET", other.host(), port)
                : NodeCommand.of("CLUSTER", "MEET", other.host(), port, Integer.toString(other.busPort()));
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "cluster|nodes", "cluster|meet").at(step.other(), "cluster|nodes");
    }

    @Override
    public void run(StepIo io) {
        ClusterTopology own = io.view(step.node());
        if (Membership.areRivals(own, io.view(step.other()))) {
            throw new RefusedException(StepObstacle.TWO_CLUSTERS, step.node(), step.other());
        }
        markIfBrandNew(io);
        DataFile file = new DataFile(io, step.node());
        if (own.nodes().size() == 1) {
            file.beginRewrite(true);
        }
        meetUntilLinked(io);
        file.awaitWritten();
    }

    /** Marks the node as brand-new if its epoch is 0. No node can have banned it then, because CLUSTER RESET keeps the epoch unless it changes the id. */
    private void markIfBrandNew(StepIo io) {
        NodeReply state = io.ask(step.node(), AgreementStep.STATE);
        if (state.text()
                .filter(text -> ClusterInfo.parse(text).currentEpoch() == 0)
                .isPresent()) {
            io.context().fresh.add(step.node());
        }
    }

    private void meetUntilLinked(StepIo io) {
        Deadline deadline = io.deadline(AgreementStep.TIMEOUT);
        meet(io);
        Deadline nextMeet = io.deadline(MEET_INTERVAL);
        Handshakes handshakes = new Handshakes();
        for (Optional<Membership.GapKind> gapKind = findGap(io, handshakes);
                gapKind.isPresent();
                gapKind = findGap(io, handshakes)) {
            long seconds = io.elapsed().toSeconds();
            Reason gap = handshakes
                    .silentBusPort()
                    .orElse(Agreement.reason(new Membership.Gap(step.node(), gapKind.get(), List.of(step.other()))));
            io.progress().awaited =
                    seconds == 0 ? Optional.empty() : Optional.of(Agreement.withTimeLeft(gap, deadline.secondsLeft()));
            boolean needsAnotherMeet = gapKind.get() == Membership.GapKind.UNLISTED && nextMeet.isOver();
            deadline.retry(
                    handshakes.silentBusPort().orElse(Reason.of(StepObstacle.NOT_MET, step.node(), step.other())));
            if (needsAnotherMeet) {
                meet(io);
                nextMeet.restart();
            }
        }
        io.progress().awaited = Optional.empty();
    }

    private void meet(StepIo io) {
        NodeCommand command = command(io.context().routes().onBus(step.other()));
        NodeReply reply = io.ask(step.node(), command);
        if (!reply.isOk()) {
            throw new RefusedException(StepObstacle.REFUSES, step.node(), command.words(), Reason.fromReply(reply));
        }
    }

    /** What is missing until both nodes list each other and are linked. A bus port may be blocked, or one node may ban the other for a minute. */
    private Optional<Membership.GapKind> findGap(StepIo io, Handshakes handshakes) {
        List<NodeAddress> both =
                List.of(io.context().addressOf(step.node()), io.context().addressOf(step.other()));
        List<NodeView> views = io.views(both);
        for (NodeView view : views) {
            handshakes.observe(
                    view,
                    view.observer().equals(step.node()) ? step.other() : step.node(),
                    io.elapsed().toMillis());
        }
        return Membership.of(views).between(step.node(), step.other());
    }
}
