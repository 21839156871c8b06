package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Agreement;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeAddress;

/**
 * {@link PlanStep.Meet}. A handshake that is not over within the node timeout is forgotten ({@code cluster.c}, clusterCron), without a word to the node that
 * asked for it: so it is asked for until the node knows the other.
 */
final class MeetStep extends FileStep {
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final PlanStep.Meet step;

    private long askedNanos;
    private Optional<Membership.Lack> missing = Optional.empty();
    private boolean isAlone;

    MeetStep(StepContext context, PlanStep.Meet step) {
        super(context);

        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "cluster|nodes", "cluster|meet").at(step.other(), "cluster|nodes");
    }

    @Override
    public void begin() {
        view(
                step.node(),
                own -> view(step.other(), others -> {
                    isAlone = own.nodes().size() == 1;
                    if (Membership.areRivals(own, others)) {
                        fail(why(PlanObstacle.TWO_CLUSTERS, step.node(), step.other()));
                    } else {
                        ask(step.node(), AgreementStep.STATE, this::noteFresh);
                    }
                }));
    }

    /** CLUSTER RESET keeps the epoch unless it gives a new id: no node can have been told to forget one whose epoch is 0. */
    private void noteFresh(NodeReply state) {
        if (state.text()
                .filter(text -> ClusterInfo.parse(text).currentEpoch() == 0)
                .isPresent()) {
            context().fresh.add(step.node());
        }
        if (isAlone) {
            renewFile(step.node(), true, this::meet);
        } else {
            meet();
        }
    }

    private void meet() {
        NodeCommand command = command(addressOf(step.other()));
        ask(step.node(), command, reply -> {
            if (reply.isOk()) {
                askedNanos = System.nanoTime();
                look();
            } else {
                fail(why(PlanObstacle.REFUSES, step.node(), command.words(), said(reply)));
            }
        });
    }

    /** The bus port is named only where it is not the usual one: servers before 4.0 know no third argument. */
    static NodeCommand command(NodeAddress other) {
        String port = Integer.toString(other.port());
        boolean isUsual = other.busPort() == 0 || other.busPort() == other.port() + NodeAddress.BUS_PORT_OFFSET;
        return isUsual
                ? NodeCommand.of("CLUSTER", "MEET", other.host(), port)
                : NodeCommand.of("CLUSTER", "MEET", other.host(), port, Integer.toString(other.busPort()));
    }

    /** Both must list each other and be linked: the bus port of one of them may be closed to the other, or one may refuse the other for a minute. */
    private void look() {
        nodeViews(List.of(addressOf(step.node()), addressOf(step.other())), views -> {
            missing = Membership.of(views).between(step.node(), step.other());
            if (missing.isEmpty()) {
                completeWithFile(step.node());
            } else {
                boolean isLongAgo = System.nanoTime() - askedNanos > AGAIN_NANOS;
                laterWithin(
                        AgreementStep.PATIENCE_SECONDS,
                        missing.get() == Membership.Lack.UNLISTED && isLongAgo ? this::meet : this::look,
                        why(PlanObstacle.NOT_MET, step.node(), step.other()));
            }
        });
    }

    @Override
    public Optional<Reason> awaited() {
        return isFinished() || seconds() == 0
                ? Optional.empty()
                : missing.map(lack -> Agreement.inTime(
                        Agreement.reason(new Membership.Gap(step.node(), lack, List.of(step.other()))), seconds()));
    }
}
