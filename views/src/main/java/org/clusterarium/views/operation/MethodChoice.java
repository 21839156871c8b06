package org.clusterarium.views.operation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;

/** Whether the slots of a plan shall move by atomic migration, and whether its servers offer that. Belongs to the window's thread and needs no toolkit. */
public final class MethodChoice {
    private final MomentViewModel moment;
    private final LatestRequest request;
    private final BooleanProperty atomic = new SimpleBooleanProperty();
    private final BooleanProperty supported = new SimpleBooleanProperty();
    private final BooleanBinding offered = supported.or(atomic);
    /** The source and target of each move for which the servers were asked last. */
    private Set<List<NodeId>> routes = Set.of();

    public MethodChoice(MomentViewModel moment, Executor windowThread) {
        this.moment = moment;
        request = new LatestRequest(windowThread);
    }

    /** Whether the user has chosen atomic migration. */
    public BooleanProperty atomic() {
        return atomic;
    }

    /** Whether to show the choice. It stays while it is chosen, so that the method never changes unseen. */
    public ObservableValue<Boolean> offered() {
        return offered;
    }

    MoveMethod method() {
        return atomic.get() ? MoveMethod.ATOMIC : MoveMethod.KEY_BY_KEY;
    }

    /** Asks the servers of a plan, unless its moves have the same ends as before. Without moves, the choice returns to the default. */
    public void follow(Optional<Plan> plan) {
        Set<List<NodeId>> next = plan.stream()
                .flatMap(one -> one.moves().stream())
                .map(move -> List.of(move.source(), move.target()))
                .collect(Collectors.toSet());
        if (next.isEmpty()) {
            request.cancel();
            supported.set(false);
            atomic.set(false);
        } else if (!next.equals(routes)) {
            moment.inspection()
                    .ifPresent(servers -> request.await(
                            servers.canMoveAtomically(plan.orElseThrow()),
                            supported::set,
                            failure -> supported.set(false)));
        }
        routes = next;
    }
}
