package org.clusterarium.app.operation;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeAddress;

/** A step that is one order to one node. */
public final class CommandStep extends NodeStep {
    private final NodeAddress node;
    private final List<NodeCommand> commands;
    private final Predicate<NodeReply> isDone;
    private final Function<NodeReply, Reason> complaint;

    /**
     * @param commands to be sent in this order; the reply to the first tells whether it worked
     * @param isDone whether the reply says that the order was carried out, now or before
     * @param complaint about any other reply
     */
    public CommandStep(
            StepContext context,
            NodeAddress node,
            List<NodeCommand> commands,
            Predicate<NodeReply> isDone,
            Function<NodeReply, Reason> complaint) {
        super(context);
        this.node = node;
        this.commands = commands;
        this.isDone = isDone;
        this.complaint = complaint;
    }

    @Override
    public void begin() {
        askAll(commands.stream().map(command -> new Question(node, command)).toList(), replies -> {
            if (isDone.test(replies.getFirst())) {
                complete();
            } else {
                fail(complaint.apply(replies.getFirst()));
            }
        });
    }
}
