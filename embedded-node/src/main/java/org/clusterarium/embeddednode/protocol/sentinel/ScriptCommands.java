package org.clusterarium.embeddednode.protocol.sentinel;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** SENTINEL PENDING-SCRIPTS and SIMULATE-FAILURE. */
final class ScriptCommands {
    private final SentinelContext sentinel;
    private final Scripts scripts;
    private final SimulatedFailure failure;

    ScriptCommands(SentinelContext sentinel, Scripts scripts, SimulatedFailure failure) {
        this.sentinel = sentinel;
        this.scripts = scripts;
        this.failure = failure;
    }

    List<CommandSpec> specs() {
        return List.of(
                command("sentinel|pending-scripts", this::pending),
                command("sentinel|simulate-failure", this::simulate));
    }

    private void pending(CommandCall call) {
        ReplyWriter reply = call.reply();
        reply.array(scripts.queued());
        for (Scripts.Job job : scripts.jobs()) {
            long untilStart = job.startAt - sentinel.now();
            reply.map(5);
            reply.bulk("argv");
            reply.array(job.command, reply::bulk);
            reply.field("flags", job.running ? "running" : "scheduled");
            reply.field("pid", Long.toString(job.processId));
            reply.bulk(job.running ? "run-time" : "run-delay");
            reply.bulk(Long.toString(job.running ? -untilStart : Math.max(0, untilStart)));
            reply.field("retry-num", Integer.toString(job.runs));
        }
    }

    /** SENTINEL SIMULATE-FAILURE. Clears the earlier choice first, even if the new one is invalid. */
    private void simulate(CommandCall call) {
        failure.atElection = false;
        failure.atPromotion = false;
        for (int at = 2; at < call.args().length; at++) {
            byte[] moment = call.args()[at];
            if (Arguments.is(moment, "help")) {
                call.reply().array(2);
                call.reply().bulk(SimulatedFailure.ELECTION);
                call.reply().bulk(SimulatedFailure.PROMOTION);
                return;
            }
            boolean election = Arguments.is(moment, SimulatedFailure.ELECTION);
            if (!election && !Arguments.is(moment, SimulatedFailure.PROMOTION)) {
                throw new CommandError("ERR Unknown failure simulation specified");
            }
            failure.atElection |= election;
            failure.atPromotion |= !election;
        }
        call.reply().ok();
    }
}
