package org.clusterarium.app.engine.connect;

import java.util.Set;
import java.util.function.Function;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Verdict;

/** Sends a command that a person has typed, on a connection of its own. */
final class TypedView extends GatewayView {
    private final Function<NodeCommand, Set<String>> traits;
    private final Transport own;

    TypedView(ServerGateway gateway, Function<NodeCommand, Set<String>> traits, Transport own) {
        super(
                gateway,
                (now, command) ->
                        Verdict.of(now, command, traits.apply(command)).isPermitted(),
                false,
                own);
        this.traits = traits;
        this.own = own;
    }

    @Override
    boolean changes(ConnectionMode now, NodeCommand command) {
        return Verdict.of(now, command, traits.apply(command)) != Verdict.SEND;
    }

    @Override
    NodeReply forLog(NodeReply reply) {
        return reply instanceof NodeReply.Text text && !text.equals(NodeReply.Text.OK)
                ? NodeReply.Text.of("(" + text.bytes().length + " bytes)")
                : reply;
    }

    @Override
    public void close() {
        own.close();
    }
}
