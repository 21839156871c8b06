package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand.BatchLimits;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;

/** {@link PlanStep.DeleteCopies}. Each key is deleted only after the owner has returned its own value for it. */
record DeleteCopiesStep(PlanStep.DeleteCopies step) implements Step {
    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "cluster|nodes", "cluster|setslot", "cluster|getkeysinslot", "asking", "dump", "del")
                .allDatabases(step.node());
        rights.at(step.owner(), "dump").allDatabases(step.owner());
    }

    @Override
    public void run(StepIo io) {
        MisplacedKeys copies = new MisplacedKeys(io, step.node(), step.owner(), step.slots());
        int batch = BatchLimits.DEFAULT.firstKeys();
        copies.open();
        for (List<byte[]> keys = copies.next(batch); !keys.isEmpty(); keys = copies.next(batch)) {
            delete(copies, keys);
        }
        copies.close();
    }

    private void delete(MisplacedKeys copies, List<byte[]> keys) {
        List<NodeCommand> commands = new ArrayList<>();
        for (MisplacedKeys.Values values : copies.dump(keys)) {
            boolean isAtOwner = values.atOwner() instanceof NodeReply.Text;
            if (!isAtOwner && !(values.atOwner() instanceof NodeReply.Nil)) {
                copies.retry(Reason.fromReply(values.atOwner()));
                return;
            } else if (isAtOwner && (step.differing() || values.areSame())) {
                commands.addAll(List.of(StepIo.ASKING, NodeCommand.ofKey("DEL", values.key())));
            } else {
                copies.keep(values.key());
            }
        }
        StepIo.refusal(copies.ask(commands)).ifPresent(refusal -> {
            throw new RefusedException(copies.keysStay(Reason.fromReply(refusal)));
        });
        copies.noteProgress();
    }
}
