package org.clusterarium.app.cli.operation;

import org.clusterarium.model.operation.MoveMethod;
import picocli.CommandLine.Option;

/** A command that may move whole slots, and therefore has {@code --atomic}. */
public abstract class SlotMoveCommand extends OperationCommand.Throttled {
    @Option(
            names = "--atomic",
            description = {
                "Move slots by the atomic migration of Redis 8.4 or Valkey 9, not key by key.",
                "It is faster, and big keys block no server. But it can lose data: the plan names the known defects."
            })
    private boolean atomic;

    @Override
    final PreviewedPlan withOptions(PreviewedPlan planned) {
        return super.withOptions(planned).by(atomic ? MoveMethod.ATOMIC : MoveMethod.KEY_BY_KEY);
    }
}
