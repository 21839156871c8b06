package org.clusterarium.app.operation.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.app.operation.OperationContext;
import org.clusterarium.app.operation.RunnerOptions;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** What an operation that stopped has left at the servers: moves that they go on with by themselves, and copies of keys. */
final class UnfinishedWork {
    private final OperationContext context;
    private final Supplier<OperationState> state;
    /** Moves that the servers did not let go when they were asked to. */
    private final List<Reason> stillRunning = new ArrayList<>();

    /** @param state where the operation stands now */
    UnfinishedWork(OperationContext context, Supplier<OperationState> state) {
        this.context = context;
        this.state = state;
    }

    /** Copies that lie at the target of an open slot are of this operation, unless it met keys of others. */
    RunnerOptions goingOn(RunnerOptions options, ClusterTopology now) {
        return options.withMove(options.move().withOwnCopies(!state.get().metForeignKeys()))
                .withRelayed(unbroken(now));
    }

    /** Masters whose keys this operation may have copied, and that know best which slots they let go. */
    private Set<NodeId> unbroken(ClusterTopology now) {
        OperationState left = state.get();
        // a replica that took over does not know the marks of its master, and an epoch of its own tells of that
        return left.operation().before().masters().stream()
                .filter(master -> left.copies()
                        && now.node(master.id())
                                .filter(one -> one.isMaster() && one.configEpoch() == master.configEpoch())
                                .isPresent())
                .map(ClusterNode::id)
                .collect(Collectors.toSet());
    }

    /** Ends what the servers still do, and returns how they see the cluster then. */
    List<NodeView> endTasks(List<NodeView> views) {
        ClusterTopology now = MergedView.of(views);
        stillRunning.clear();
        boolean mayHaveMoved = new UnfinishedTasks(context, state.get(), now).end(stillRunning);
        return mayHaveMoved ? FreshViews.of(context.gateway(), now) : views;
    }

    /** @throws RefusedException if the servers still move slots that should go back */
    void requireNoneRunning() {
        if (!stillRunning.isEmpty()) {
            throw new RefusedException(
                    "There is no way back yet: " + stillRunning.get(0).text(), stillRunning.get(0));
        }
    }

    /** Takes copies of keys away whose slots did not change hands; returns what stays half done although it should not. */
    List<Reason> removeCopies(ClusterTopology now) {
        List<Reason> left = new ArrayList<>(stillRunning);
        List<Reason> copies = new UnfinishedCopies(context, state.get(), now, unbroken(now)).remove();
        // with the copies go the marks of their slots
        left.addAll(RecoveryAdvisor.advise(state.get(), FreshViews.of(context.gateway(), now))
                .left());
        left.addAll(copies);
        return left;
    }
}
