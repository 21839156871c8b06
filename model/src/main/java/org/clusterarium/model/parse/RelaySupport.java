package org.clusterarium.model.parse;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;

/**
 * Whether a server can take part in a {@link SlotRelay}, and lets this user do all that it takes: without WATCH a change would be lost, and without
 * DEL copies would stay behind. Keys of users who may do less travel by MIGRATE.
 */
public final class RelaySupport {
    /**
     * What both ends are sent for it, scripts included; {@code redis.acl_check_cmd} is there since 7.0, and asks for no right of its own. Hardly any
     * pattern has the key {@code ~} but that of all keys.
     */
    private static final String MAY_ALL = "for _, words in ipairs({"
            + "{'WATCH', '~'}, {'UNWATCH'}, {'MULTI'}, {'EXEC'}, {'INFO'}, {'MGET', '~'}, {'DUMP', '~'}, {'PTTL', '~'}, "
            + "{'EXISTS', '~'}, {'DEL', '~'}, {'ASKING'}, {'" + SlotRelay.COPY.name() + "', '~', '0', 'value'}, "
            + "{'CLUSTER', 'SETSLOT', '0', 'STABLE'}, {'CLUSTER', 'GETKEYSINSLOT', '0', '1'}, {'CLUSTER', 'COUNTKEYSINSLOT', '0'}}) do "
            + "if not redis.acl_check_cmd(unpack(words)) then return 'NO' end "
            + "end return 'OK'";

    /** To be sent together; {@link #shownBy} takes the replies. */
    public static final List<NodeCommand> QUESTIONS = List.of(
            NodeCommand.of("COMMAND", "INFO", "watch", "cluster|setslot"), NodeCommand.of("EVAL", MAY_ALL, "0"));

    /** To be asked before: {@link #withstands} takes the reply. Scripts of ours would count as those of clients ({@link KnownDefect#TRANSACTIONS_TORN}). */
    public static final NodeCommand FIRST_QUESTION = NodeCommand.of("INFO", "server");

    private RelaySupport() {}

    /** Servers before 7.0 do not tell, and are taken for such as cannot. */
    public static boolean shownBy(List<NodeReply> replies) {
        return replies.size() == QUESTIONS.size()
                && replies.get(0) instanceof NodeReply.Sequence commands
                && commands.items().stream().allMatch(RelaySupport::isKnown)
                && replies.get(1).equals(NodeReply.Text.of("OK"));
    }

    /** Whether its version can take part at all. Java nodes could, but labs are there to show MIGRATE and ASK. */
    public static boolean withstands(NodeReply info) {
        InfoReply server = InfoReply.of(info);
        return server.text("clusterarium_version").isEmpty()
                && ReportedVersion.of(server)
                        .filter(version -> !KnownDefect.SETSLOT_WAITS.affects(version))
                        .isPresent();
    }

    /**
     * Whether a server could take part if this user had all rights.
     *
     * @param commands reply to the first of the {@link #QUESTIONS}; the right to it may be what is missing
     */
    public static boolean isPossible(NodeReply commands) {
        return commands instanceof NodeReply.Failure denied
                ? denied.code().equals("NOPERM")
                : commands instanceof NodeReply.Sequence known
                        && known.items().stream().allMatch(RelaySupport::isKnown);
    }

    private static boolean isKnown(NodeReply command) {
        return command instanceof NodeReply.Sequence;
    }
}
