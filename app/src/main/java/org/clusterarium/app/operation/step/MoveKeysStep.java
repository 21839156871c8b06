package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;

/** {@link PlanStep.MoveKeys}. A key that the owner has as well goes only if it is the same there. */
final class MoveKeysStep extends MisplacedKeysStep {
    private final PlanStep.MoveKeys step;
    private BatchSize size = BatchSize.FIRST;
    private long moved;

    MoveKeysStep(StepContext context, PlanStep.MoveKeys step) {
        super(context, step.source(), step.owner(), step.slots());
        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        // keys that both have are compared, which turns out when the slots are marked already
        rights.at(
                        step.source(),
                        "cluster|nodes",
                        "cluster|setslot",
                        "cluster|getkeysinslot",
                        "migrate",
                        "asking",
                        "dump")
                .allDatabases(step.source());
        rights.at(step.owner(), "dump").takesKeys(step.owner());
    }

    @Override
    public long movedKeys() {
        return moved;
    }

    @Override
    int mostKeys() {
        return Math.min(size.keys(), context().throttle().mostKeys());
    }

    @Override
    void handle(List<byte[]> keys) {
        migrate(keys, List.of());
    }

    private void migrate(List<byte[]> keys, List<String> options) {
        NodeAddress source = addressOf(step.source());
        int database = place().database();
        NodeCommand migrate =
                context().routes().migrateTo(step.owner(), source).of(keys, database, size.timeoutMillis(), options);
        context().throttle().sent(keys.size(), System.nanoTime());
        askIn(database, source, List.of(migrate), replies -> {
            NodeReply reply = replies.getFirst();
            switch (MigrateCommand.Outcome.of(reply)) {
                case KEY_EXISTS -> compare(keys);
                case REFUSED, RELEASED ->
                    fail(why(PlanObstacle.KEYS_STAY, Integer.toString(place().slot()), said(reply)));
                case TIMED_OUT -> {
                    size = size.afterTimeout();
                    again(why(PlanObstacle.MOVE_TOO_SLOW));
                }
                case TRY_AGAIN, NO_REPLY -> again(said(reply));
                default -> {
                    moved += keys.size();
                    progressed();
                    list();
                }
            }
        });
    }

    /** Those that are there and the same may be sent over what is there; others stay. */
    private void compare(List<byte[]> keys) {
        dumpBoth(keys, (lying, owned) -> {
            List<byte[]> same = new ArrayList<>();
            boolean anyStays = false;
            for (int i = 0; i < keys.size(); i++) {
                if (SameCopies.areSame(lying.get(i), owned.get(i))) {
                    same.add(keys.get(i));
                } else if (owned.get(i) instanceof NodeReply.Text) {
                    stays(keys.get(i));
                    anyStays = true;
                }
            }
            if (!same.isEmpty()) {
                migrate(same, List.of("REPLACE"));
            } else if (anyStays) {
                list();
            } else {
                again(why(PlanObstacle.NOT_COMPARABLE));
            }
        });
    }
}
