package org.clusterarium.simulator.virtual;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.lesson.TypedCommand;
import org.clusterarium.model.lesson.TypedLine;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.Terminal;

/**
 * Carries out what is typed for the servers of a simulation: commands for one server, and {@code --cluster create}. They become part of the scenario, and are
 * answered while time goes by.
 */
public final class VirtualTerminal implements Terminal {
    private final VirtualLab lab;

    public VirtualTerminal(VirtualLab lab) {
        this.lab = lab;
    }

    /** Whether the line needs servers on real sockets. A line that is wrong does not: {@link #type} says what is wrong with it. */
    public static boolean needsSockets(String line) {
        try {
            TypedLine typed = TypedLine.of(line);
            return typed.isAboutCluster() && !VirtualCreate.isCreateCommand(typed.words());
        } catch (IllegalArgumentException wrong) {
            return false;
        }
    }

    @Override
    public CompletionStage<String> type(String line) {
        if (needsSockets(line)) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(
                    "What is about a whole cluster needs servers on real sockets: write 'clock: real'"));
        }
        try {
            TypedLine typed = TypedLine.of(line);
            return typed.isAboutCluster()
                    ? create(typed)
                    : new TypedCommand(typed, (node, commands) -> send(node, typed, commands)).send();
        } catch (IllegalArgumentException wrong) {
            return CompletableFuture.failedFuture(wrong);
        }
    }

    /** Runs {@code --cluster create}. It checks the password itself, because the lab's connections are already logged in. */
    private CompletionStage<String> create(TypedLine line) {
        if (lab.password().isPresent() && !lab.password().equals(line.password())) {
            throw new IllegalArgumentException("The servers have a password: add -a and that password");
        }
        return new VirtualCreate(lab, line.words()).run();
    }

    private CompletionStage<NodeReply> send(NodeAddress node, TypedLine line, List<NodeCommand> commands) {
        // the connection is shared: RESET makes it like a new one, without login and in database 0
        List<NodeCommand> all = new ArrayList<>(List.of(NodeCommand.of("RESET")));
        line.password()
                .map(password -> NodeCommand.of("AUTH", line.user().isEmpty() ? "default" : line.user(), password))
                .ifPresent(all::add);
        all.addAll(commands);
        CompletionStage<NodeReply> reply = lab.follower().orElseThrow().send(node, all);
        lab.password().ifPresent(own -> lab.gateway().send(node, NodeCommand.of("AUTH", own)));
        return reply;
    }
}
