package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeId;

/**
 * Rewrites the RDB or AOF file of a node that CLUSTER RESET has emptied. Otherwise the node would load its old keys at the next start.
 * On some servers the AOF also holds the RESET ({@link KnownDefect#RESET_REPEATED}). The node would then leave the cluster that it has joined since.
 */
final class DataFile {
    private static final NodeCommand REWRITE = NodeCommand.of("BGREWRITEAOF");
    private static final NodeCommand SAVE = NodeCommand.of("BGSAVE");
    private static final List<String> BUSY =
            List.of("aof_rewrite_in_progress", "aof_rewrite_scheduled", "rdb_bgsave_in_progress");

    private final StepIo io;
    private final NodeId node;
    private boolean isWriting;

    DataFile(StepIo io, NodeId node) {
        this.io = io;
        this.node = node;
    }

    /** Makes a node that has left its cluster rewrite its data file if needed, and waits for that. */
    void rewrite() {
        beginRewrite(false);
        awaitWritten();
    }

    /**
     * Starts BGREWRITEAOF or BGSAVE on a node that is in no cluster, if its data file is outdated.
     *
     * @param isJoining if true, the step fails when the node refuses and its AOF would repeat the RESET
     */
    void beginRewrite(boolean isJoining) {
        while (true) {
            InfoReply state = info();
            boolean hasAof = state.number("aof_enabled").orElse(0) == 1;
            boolean aofRepeatsReset = hasAof
                    && ReportedVersion.of(state)
                            .filter(KnownDefect.RESET_REPEATED::affects)
                            .isPresent();
            boolean isOutdated =
                    (hasAof || hadKeys(state)) && state.keysByDatabase().isEmpty();
            if (!aofRepeatsReset && !isOutdated) {
                return;
            }
            NodeReply reply = io.ask(node, hasAof ? REWRITE : SAVE);
            isWriting = reply.text().isPresent();
            if (isWriting || !isBusy(state)) {
                if (!isWriting && isJoining && aofRepeatsReset) {
                    throw new RefusedException(StepObstacle.REFUSES, node, REWRITE.words(), Reason.fromReply(reply));
                }
                return;
            }
            // wait and ask again: the save or rewrite in progress may have started before the reset
            io.sleep(StepIo.POLL_INTERVAL);
        }
    }

    /** Waits until the file is written that {@link #beginRewrite} has asked for. */
    void awaitWritten() {
        while (isWriting && isBusy(info())) {
            io.sleep(StepIo.POLL_INTERVAL);
        }
    }

    private InfoReply info() {
        return InfoReply.of(io.ask(node, StepIo.INFO));
    }

    /** Whether the node has had keys since its start. Otherwise its snapshot holds none either, and a new server may be unable to write one. */
    private static boolean hadKeys(InfoReply state) {
        return state.number("rdb_changes_since_last_save").orElse(0) > 0
                || state.number("master_repl_offset").orElse(0) > 0
                // a former replica: its full sync brought keys, even if no write has followed
                || state.number("second_repl_offset").orElse(0) > 0;
    }

    private static boolean isBusy(InfoReply state) {
        return BUSY.stream().anyMatch(field -> state.number(field).orElse(0) == 1);
    }
}
