package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;

/** {@link PlanStep.MoveKeys}. A key that the owner already has is moved only if both values are the same. */
final class MoveKeysStep implements Step {
    private final PlanStep.MoveKeys step;
    private BatchSize size = BatchSize.FIRST;

    MoveKeysStep(PlanStep.MoveKeys step) {
        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        // always require DUMP: it compares keys that both nodes have, and these show only after the slots are marked
        rights.at(
                        step.source(),
                        "cluster|nodes",
                        "cluster|setslot",
                        "cluster|getkeysinslot",
                        "migrate",
                        "asking",
                        "dump")
                .allDatabases(step.source());
        rights.at(step.owner(), "cluster|nodes", "dump").asMigrateTarget(step.owner());
    }

    @Override
    public void run(StepIo io) {
        MisplacedKeys strays = new MisplacedKeys(io, step.source(), step.owner(), step.slots());
        strays.open();
        for (List<byte[]> keys = next(io, strays); !keys.isEmpty(); keys = next(io, strays)) {
            migrate(io, strays, keys, List.of());
        }
        strays.close();
    }

    private List<byte[]> next(StepIo io, MisplacedKeys strays) {
        return strays.next(Math.min(size.keys(), io.context().throttle().maxKeys()));
    }

    private void migrate(StepIo io, MisplacedKeys strays, List<byte[]> keys, List<String> options) {
        StepContext context = io.context();
        NodeCommand migrate = context.routes()
                .migrateTo(step.owner(), context.addressOf(step.source()))
                .of(keys, strays.database(), size.timeoutMillis(), options);
        context.throttle().sent(keys.size(), System.nanoTime());
        Supplier<NodeReply> send = () -> strays.ask(List.of(migrate)).getFirst();
        NodeReply reply = context.capabilities().hasBless(step.source())
                ? new BlessMarks(io, context.addressOf(step.source()), strays.database())
                        .aroundKeys(keys, true, key -> step.owner(), send, NodeReply::isOk)
                : send.get();
        switch (MigrateCommand.Outcome.of(reply)) {
            case KEY_EXISTS -> replaceSame(io, strays, keys);
            case REFUSED -> throw new RefusedException(strays.keysStay(Reason.fromReply(reply)));
            case TIMED_OUT -> {
                size = size.afterTimeout();
                strays.retry(Reason.of(MoveObstacle.MOVE_TOO_SLOW));
            }
            case TRY_AGAIN, NO_REPLY -> strays.retry(Reason.fromReply(reply));
            default -> {
                if (options.isEmpty()) {
                    io.progress().movedKeys += keys.size();
                } else {
                    io.progress().foundKeys += keys.size();
                }
                strays.noteProgress();
            }
        }
    }

    /** Sends keys again with REPLACE if the owner has the same value. Keys with another value stay on the source. */
    private void replaceSame(StepIo io, MisplacedKeys strays, List<byte[]> keys) {
        List<byte[]> same = new ArrayList<>();
        boolean anyIsSettled = false;
        for (MisplacedKeys.Values values : strays.dump(keys)) {
            if (values.areSame()) {
                same.add(values.key());
            } else if (values.atNode() instanceof NodeReply.Nil && values.atOwner() instanceof NodeReply.Text) {
                // MIGRATE moves the other keys of a batch before it reports BUSYKEY
                io.progress().movedKeys++;
                anyIsSettled = true;
            } else if (values.atOwner() instanceof NodeReply.Text) {
                strays.keep(values.key());
                anyIsSettled = true;
            }
        }
        if (!same.isEmpty()) {
            migrate(io, strays, same, List.of("REPLACE"));
        } else if (!anyIsSettled) {
            strays.retry(Reason.of(StepObstacle.NOT_COMPARABLE));
        }
    }
}
