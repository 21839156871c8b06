package org.clusterarium.app.operation.move;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.clusterarium.app.operation.NodeRoutes;
import org.clusterarium.app.servers.DatabaseCommands;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.operation.MoveAction;
import org.clusterarium.model.operation.MoveAnswer;
import org.clusterarium.model.operation.MoveCommands;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;

/** Sends actions of slot moves as commands, and tells what the replies mean. */
record NodeMessenger(ClusterGateway gateway, NodeRoutes routes) {
    /**
     * Sends actions together.
     *
     * @param actions for one node, not empty
     * @return the answers in the same order; never fails
     */
    CompletionStage<List<MoveAnswer>> send(List<? extends MoveAction> actions) {
        return send(actions, (node, groups) -> gateway.sendAll(node, ClusterGateway.flat(groups)));
    }

    /** As {@link #send}, one after the other; if one of them fails, those after it are not sent, and have no answer. */
    CompletionStage<List<MoveAnswer>> sendInTurn(List<? extends MoveAction> actions) {
        return send(actions, gateway::sendInTurn);
    }

    /** Hands slots over by way of this process; those after one without an answer are not begun, and have none either. */
    CompletionStage<List<MoveAnswer>> relay(List<MoveAction.RelayKeys> actions) {
        MoveAction.RelayKeys first = actions.get(0);
        SlotRelay relay = new SlotRelay(
                routes.addressOf(first.node()),
                routes.addressOf(first.target()),
                first.target(),
                actions.stream()
                        .map(action -> new SlotRelay.Load(action.slot(), action.keys()))
                        .toList());
        return gateway.relay(relay)
                .thenApply(replies -> IntStream.range(0, replies.size())
                        .mapToObj(i -> MoveAnswer.of(actions.get(i), replies.get(i)))
                        .toList())
                .exceptionally(refused -> refused(actions, refused));
    }

    private static List<MoveAnswer> refused(List<? extends MoveAction> actions, Throwable refused) {
        return actions.stream()
                .<MoveAnswer>map(action -> new MoveAnswer.Refused(Failures.message(refused)))
                .toList();
    }

    private CompletionStage<List<MoveAnswer>> send(
            List<? extends MoveAction> actions,
            BiFunction<NodeAddress, List<List<NodeCommand>>, CompletionStage<List<NodeReply>>> way) {
        List<MoveCommands.Sequence> sequences = new ArrayList<>(actions.size());
        List<List<NodeCommand>> groups = new ArrayList<>(actions.size());
        for (MoveAction action : actions) {
            MoveCommands.Sequence sequence = sequence(action);
            sequences.add(sequence);
            groups.add(sequence.commands());
        }
        return way.apply(routes.addressOf(actions.get(0).node()), groups)
                .thenApply(replies -> answers(actions, sequences, replies))
                .exceptionally(refused -> refused(actions, refused));
    }

    private MoveCommands.Sequence sequence(MoveAction action) {
        if (!(action instanceof MoveAction.MigrateKeys migrate)) {
            return MoveCommands.sequence(action, NodeAddress.of("", 0), List.of());
        }
        NodeAddress target = routes.takesKeysAt(migrate.target(), routes.addressOf(migrate.node()));
        return MoveCommands.sequence(action, target, routes.authentication(target));
    }

    private static List<MoveAnswer> answers(
            List<? extends MoveAction> actions, List<MoveCommands.Sequence> sequences, List<NodeReply> replies) {
        List<MoveAnswer> answers = new ArrayList<>(actions.size());
        int from = 0;
        for (int i = 0; i < actions.size() && from < replies.size(); i++) {
            MoveCommands.Sequence sequence = sequences.get(i);
            answers.add(answer(
                    actions.get(i),
                    sequence,
                    replies.subList(from, from + sequence.commands().size())));
            from += sequence.commands().size();
        }
        return answers;
    }

    /** What went wrong before the command that tells is what went wrong. */
    private static MoveAnswer answer(MoveAction action, MoveCommands.Sequence sequence, List<NodeReply> replies) {
        int tells = 0;
        while (tells < sequence.telling() && replies.get(tells) instanceof NodeReply.Text) {
            tells++;
        }
        NodeReply told = replies.get(tells);
        return MoveAnswer.of(
                action,
                tells < sequence.telling()
                        ? DatabaseCommands.unchosen(sequence.commands().get(sequence.telling()), told)
                        : told);
    }
}
