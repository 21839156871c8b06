package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.app.operation.move.SameCopies;
import org.clusterarium.app.operation.move.SlotKeys.SlotPlace;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.BatchLimits;
import org.clusterarium.model.operation.BatchSize;
import org.clusterarium.model.operation.MoveAction;
import org.clusterarium.model.operation.MoveAnswer;
import org.clusterarium.model.operation.MoveCommands;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;

/** {@link PlanStep.MoveKeys}. A key that the owner has as well goes only if it is the same there. */
final class MoveKeysStep extends MisplacedKeysStep {
    private final PlanStep.MoveKeys step;
    private BatchSize size = BatchSize.of(BatchLimits.DEFAULT);
    private long moved;

    MoveKeysStep(StepContext context, PlanStep.MoveKeys step) {
        super(context, step.source(), step.owner(), step.slots());
        this.step = step;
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
        NodeAddress owner = context().routes().takesKeysAt(step.owner(), addressOf(step.source()));
        int timeout = size.timeoutMillis();
        List<byte[]> words = MoveCommands.words(options, context().routes().authentication(owner));
        SlotPlace place = place();
        MoveAction action = new MoveAction.MigrateKeys(
                place.slot(), step.source(), step.owner(), place.database(), keys, !options.isEmpty(), timeout);
        NodeCommand migrate = MoveCommands.migrate(owner, place.database(), timeout, words, keys);
        context().throttle().sent(keys.size(), System.nanoTime());
        askIn(place.database(), addressOf(step.source()), List.of(migrate), replies -> {
            switch (MoveAnswer.of(action, replies.get(0))) {
                case MoveAnswer.Busy busy -> compare(keys);
                case MoveAnswer.Refused refused ->
                    fail(why(
                            PlanObstacle.KEYS_STAY,
                            Integer.toString(place().slot()),
                            why(PlanObstacle.SAID, refused.message())));
                case MoveAnswer.TimedOut late -> {
                    size = size.afterTimeout();
                    again(why(PlanObstacle.MOVE_TOO_SLOW));
                }
                case MoveAnswer.Later later -> again(why(PlanObstacle.SAID, later.message()));
                case MoveAnswer.Unknown unknown -> again(why(PlanObstacle.NO_REPLY, unknown.reason()));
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
