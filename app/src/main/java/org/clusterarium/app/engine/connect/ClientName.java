package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;

/** Names each connection of this program, so that CLIENT LIST and the slow log show whose it is. A server that refuses the name is used all the same. */
final class ClientName {
    private static final String NAME = "clusterarium";

    /** Names a connection. It needs no ACL permission, unlike CLIENT SETNAME. */
    static final NodeCommand HELLO = NodeCommand.of("HELLO", "2", "SETNAME", NAME);

    /** The commands that name a connection and its library. Servers before 7.2 do not know CLIENT SETINFO. */
    static final List<NodeCommand> COMMANDS = List.of(HELLO, NodeCommand.of("CLIENT", "SETINFO", "LIB-NAME", NAME));

    /** Names a connection to a server before 6.0, which has no HELLO. It has no ACL either. */
    static final NodeCommand WITHOUT_HELLO = NodeCommand.of("CLIENT", "SETNAME", NAME);

    private static final Set<TroubleKind> REJECTIONS = Set.of(TroubleKind.TOO_MANY_CLIENTS, TroubleKind.PROTECTED_MODE);

    private ClientName() {}

    /** Whether the reply is an error with which a server rejects and closes a new connection: too many clients, or protected mode. */
    static boolean isRejection(NodeReply reply) {
        return reply instanceof NodeReply.Error error && REJECTIONS.contains(TroubleKind.ofError(error.message()));
    }

    /**
     * Checks the reply to one of {@link #COMMANDS}.
     *
     * @throws IOException if the connection is lost, or the server rejects it
     */
    static void requireServed(NodeReply reply) throws IOException {
        if (!reply.answered() || isRejection(reply)) {
            NodeSecret.requireAccepted(reply);
        }
    }
}
