package org.clusterarium.app.operation.step;

import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.topology.NodeId;

/**
 * A step that sees to the file of a node that CLUSTER RESET has emptied. The file still holds the keys, and an append-only one on some servers the RESET as
 * well ({@link KnownDefect#RESET_REPEATED}): at the next start the node would have its old keys again, or leave the cluster that it has joined since.
 */
abstract class FileStep extends NodeStep {
    private static final NodeCommand REWRITE = NodeCommand.of("BGREWRITEAOF");
    private static final NodeCommand SAVE = NodeCommand.of("BGSAVE");

    private static final List<String> BUSY =
            List.of("aof_rewrite_in_progress", "aof_rewrite_scheduled", "rdb_bgsave_in_progress");

    private boolean isWriting;

    FileStep(StepContext context) {
        super(context);
    }

    /**
     * Lets a node that is in no cluster begin to write its file anew, where it must.
     *
     * @param isJoining whether the step fails if the node refuses, and would leave the cluster again
     */
    final void renewFile(NodeId node, boolean isJoining, Runnable then) {
        ask(node, INFO, reply -> {
            InfoReply state = info(reply);
            boolean hasLog = state.number("aof_enabled").orElse(0) == 1;
            boolean repeats = hasLog
                    && ReportedVersion.of(state)
                            .filter(KnownDefect.RESET_REPEATED::affects)
                            .isPresent();
            boolean isOld = hasLog || hadKeys(state);
            if (repeats || isOld && state.keysByDatabase().isEmpty()) {
                ask(node, hasLog ? REWRITE : SAVE, answer -> {
                    isWriting = answer.text().isPresent();
                    if (!isWriting && isBusy(state)) {
                        // the one that is under way may have begun before the reset
                        later(() -> renewFile(node, isJoining, then));
                    } else if (!isWriting && isJoining && repeats) {
                        fail(why(PlanObstacle.REFUSES, node, REWRITE.words(), said(answer)));
                    } else {
                        then.run();
                    }
                });
            } else {
                then.run();
            }
        });
    }

    /** Completes the step as soon as the file is written that {@link #renewFile} has asked for. */
    final void completeWithFile(NodeId node) {
        if (isWriting) {
            ask(node, INFO, state -> {
                isWriting = isBusy(info(state));
                if (isWriting) {
                    later(() -> completeWithFile(node));
                } else {
                    complete();
                }
            });
        } else {
            complete();
        }
    }

    /** Since its start. Otherwise its snapshot holds none either, and a new server is not asked for one, for it may be unable to write. */
    private static boolean hadKeys(InfoReply state) {
        return state.number("rdb_changes_since_last_save").orElse(0) > 0
                || state.number("master_repl_offset").orElse(0) > 0;
    }

    private static boolean isBusy(InfoReply state) {
        return BUSY.stream().anyMatch(field -> state.number(field).orElse(0) == 1);
    }

    private static InfoReply info(NodeReply reply) {
        return InfoReply.of(reply);
    }
}
