package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand.BatchLimits;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;

/** {@link PlanStep.DeleteCopies}. Each key is deleted only after the owner has told its own value. */
final class DeleteCopiesStep extends MisplacedKeysStep {

    private final PlanStep.DeleteCopies step;

    DeleteCopiesStep(StepContext context, PlanStep.DeleteCopies step) {
        super(context, step.node(), step.owner(), step.slots());
        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "cluster|nodes", "cluster|setslot", "cluster|getkeysinslot", "asking", "dump", "del")
                .allDatabases(step.node());
        rights.at(step.owner(), "dump").allDatabases(step.owner());
    }

    @Override
    int mostKeys() {
        return BatchLimits.DEFAULT.firstKeys();
    }

    @Override
    void handle(List<byte[]> keys) {
        dumpBoth(keys, (lying, owned) -> {
            List<NodeCommand> orders = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                boolean isThere = owned.get(i) instanceof NodeReply.Text;
                if (!isThere && !(owned.get(i) instanceof NodeReply.Nothing)) {
                    again(said(owned.get(i)));
                    return;
                }
                if (isThere && (step.differing() || SameCopies.areSame(lying.get(i), owned.get(i)))) {
                    orders.add(ASKING);
                    orders.add(NodeCommand.ofKey("DEL", keys.get(i)));
                } else {
                    stays(keys.get(i));
                }
            }
            delete(orders);
        });
    }

    private void delete(List<NodeCommand> orders) {
        askIn(place().database(), addressOf(step.node()), orders, replies -> {
            Optional<NodeReply> refusal = refusal(replies);
            if (refusal.isPresent()) {
                fail(why(PlanObstacle.KEYS_STAY, Integer.toString(place().slot()), said(refusal.get())));
            } else {
                progressed();
                list();
            }
        });
    }
}
