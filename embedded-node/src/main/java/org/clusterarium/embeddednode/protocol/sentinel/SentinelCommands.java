package org.clusterarium.embeddednode.protocol.sentinel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.Glob;
import org.clusterarium.embeddednode.data.command.HelpCommand;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** The SENTINEL sub-commands for queries, votes, FAILOVER and RESET. Those that change settings are in {@link SettingCommands}. */
final class SentinelCommands {
    private static final String NO_CANDIDATE = "*";
    private static final int MAX_PORT = 65535;

    private final SentinelContext sentinel;
    private final InstanceReports reports;
    private final InstanceRegister register;
    private final LeaderVoter voter;
    private final FailoverControl failovers;
    private final ReplicaChoice choice;

    SentinelCommands(
            SentinelContext sentinel,
            InstanceRegister register,
            LeaderVoter voter,
            FailoverControl failovers,
            ReplicaChoice choice) {
        this.sentinel = sentinel;
        this.reports = new InstanceReports(sentinel);
        this.register = register;
        this.voter = voter;
        this.failovers = failovers;
        this.choice = choice;
    }

    List<CommandSpec> specs() {
        List<CommandSpec> rows = new ArrayList<>();
        rows.add(HelpCommand.container("sentinel"));
        rows.add(command("sentinel|masters", call -> reports.writeAll(call.reply(), sentinel.state.masters.values())));
        rows.add(command("sentinel|master", call -> reports.write(call.reply(), master(call))));
        rows.add(command("sentinel|replicas", this::replicas));
        rows.add(command("sentinel|slaves", this::replicas));
        rows.add(command(
                "sentinel|sentinels",
                call -> reports.writeAll(call.reply(), master(call).sentinels.values())));
        rows.add(command("sentinel|get-master-addr-by-name", this::address));
        rows.add(command("sentinel|is-master-down-by-addr", this::isMasterDown));
        rows.add(command("sentinel|myid", call -> call.reply().bulk(sentinel.state.myId)));
        rows.add(command("sentinel|ckquorum", this::checkQuorum));
        rows.add(command("sentinel|info-cache", this::infoCache));
        rows.add(command("sentinel|failover", this::failover));
        rows.add(command("sentinel|reset", this::reset));
        rows.add(HelpCommand.of("sentinel", SentinelHelp.TEXT));
        return rows;
    }

    private MonitoredMaster master(CommandCall call) {
        return master(sentinel, call);
    }

    /** The master that the second argument names. */
    static MonitoredMaster master(SentinelContext sentinel, CommandCall call) {
        MonitoredMaster master = sentinel.state.masters.get(Arguments.text(call.args()[2]));
        if (master == null) {
            throw new CommandError("ERR No such master with that name");
        }
        return master;
    }

    private void replicas(CommandCall call) {
        reports.writeAll(call.reply(), master(call).replicas.values());
    }

    private void address(CommandCall call) {
        MonitoredMaster master = sentinel.state.masters.get(Arguments.text(call.args()[2]));
        if (master == null) {
            call.reply().nullArray();
            return;
        }
        InstanceAddress current = master.currentAddress();
        call.reply().array(2);
        call.reply().bulk(sentinel.state.settings.announcedHost(current));
        call.reply().bulk(Integer.toString(current.port()));
    }

    /** SENTINEL IS-MASTER-DOWN-BY-ADDR: replies whether we consider the master down, and votes if the request carries a candidate's id. */
    private void isMasterDown(CommandCall call) {
        byte[][] args = call.args();
        int port = Arguments.integer(args[3], 0, MAX_PORT);
        long epoch = SentinelState.epoch(args[4]);
        InstanceAddress address = register.resolvedOrName(Arguments.text(args[2]), port);
        MonitoredMaster master = address == null ? null : sentinel.state.masterAt(address);
        String candidate = Arguments.text(args[5]);
        String leader = "";
        long leaderEpoch = 0;
        if (master != null && !candidate.equals(NO_CANDIDATE)) {
            voter.vote(master, epoch, candidate);
            leader = master.leader;
            leaderEpoch = master.leaderEpoch;
        }
        call.reply().array(3);
        call.reply().integer(master != null && master.subjectivelyDown && !sentinel.tilt.isOn() ? 1 : 0);
        call.reply().bulk(leader.isEmpty() ? NO_CANDIDATE : leader);
        call.reply().integer(leaderEpoch);
    }

    /** Whether enough Sentinels can be reached, for the quorum as well as for the majority that elects a leader. */
    private void checkQuorum(CommandCall call) {
        MonitoredMaster master = master(call);
        long usable = 1
                + master.sentinels.values().stream()
                        .filter(other -> !other.subjectivelyDown)
                        .count();
        int majority = (master.sentinels.size() + 1) / 2 + 1;
        String sentinels = usable + " usable Sentinels. ";
        if (usable >= master.settings.quorum && usable >= majority) {
            call.reply().simple("OK " + sentinels + "Quorum and failover authorization can be reached");
            return;
        }
        String quorum = usable >= master.settings.quorum
                ? ""
                : "Not enough available Sentinels to reach the specified quorum for this master";
        String authority = usable >= majority
                ? ""
                : "Not enough available Sentinels to reach the majority and authorize a failover";
        String between = quorum.isEmpty() || authority.isEmpty() ? "" : ". ";
        call.reply().error("NOQUORUM " + sentinels + quorum + between + authority);
    }

    private void infoCache(CommandCall call) {
        List<MonitoredMaster> wanted = new ArrayList<>();
        for (int at = 2; at < call.args().length; at++) {
            MonitoredMaster master = sentinel.state.masters.get(Arguments.text(call.args()[at]));
            if (master != null && !wanted.contains(master)) {
                wanted.add(master);
            }
        }
        ReplyWriter reply = call.reply();
        reply.array(2 * wanted.size());
        for (MonitoredMaster master : wanted) {
            reply.bulk(master.name);
            reply.array(1 + master.replicas.size());
            writeInfo(reply, master);
            master.replicas.values().forEach(replica -> writeInfo(reply, replica));
        }
    }

    private void writeInfo(ReplyWriter reply, WatchedServer server) {
        reply.array(2);
        reply.integer(server.infoAt == 0 ? 0 : sentinel.now() - server.infoAt);
        if (server.info.isEmpty()) {
            reply.nullBulk();
        } else {
            reply.bulk(server.info);
        }
    }

    private void failover(CommandCall call) {
        boolean isCoordinated = call.args().length > 3;
        if (call.args().length > 4) {
            throw CommandError.arity("sentinel|failover");
        }
        MonitoredMaster master = master(call);
        if (isCoordinated && !new String(call.args()[3], UTF_8).equalsIgnoreCase("coordinated")) {
            throw new CommandError("ERR Unknown failover option specified");
        }
        if (master.failover != null) {
            throw new CommandError("INPROG Failover already in progress");
        }
        if (!choice.hasAny(master)) {
            throw new CommandError("NOGOODSLAVE No suitable replica to promote");
        }
        failovers.start(master, isCoordinated ? Failover.Reason.COORDINATED : Failover.Reason.ORDERED);
        sentinel.decideSoon(master);
        call.reply().ok();
    }

    /** SENTINEL RESET: forgets all replicas and Sentinels of the matching masters. The live ones are discovered again. */
    private void reset(CommandCall call) {
        Glob pattern = new Glob(call.args()[2]);
        int count = 0;
        for (MonitoredMaster master : sentinel.state.masters.values()) {
            if (pattern.matches(Arguments.bytes(master.name))) {
                count++;
                register.resetMaster(master);
                register.forgetSentinels(master);
                sentinel.events.warning("+reset-master", master);
                sentinel.configuration.changed();
            }
        }
        call.reply().integer(count);
    }
}
