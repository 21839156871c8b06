package org.clusterarium.embeddednode.protocol.cluster;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandHandler;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.SlotUsage;
import org.clusterarium.embeddednode.data.command.HelpCommand;

/** The rows of the command table that the cluster serves ({@code clusterCommand} of redis 7.0). */
public final class ClusterCommands {
    private final List<CommandSpec> rows = new ArrayList<>();
    private final ClusterCore core;

    private ClusterCommands(ClusterCore core) {
        this.core = core;
    }

    /** CLUSTER with its sub-commands, ASKING, READONLY and READWRITE. */
    public static List<CommandSpec> specs(ClusterCore core) {
        ClusterCommands commands = new ClusterCommands(core);
        commands.addReports();
        commands.addSlotCommands();
        commands.addMembership();
        SlotUsage usage = core.usage();
        if (usage != null) {
            commands.addMigrations();
            commands.row("slot-stats", new SlotStatsReply(core.state(), usage)::write);
        }
        commands.addClientModes();
        return commands.rows;
    }

    private void addReports() {
        ReportCommands reports = new ReportCommands(core);
        rows.add(HelpCommand.container("cluster"));
        row("nodes", reports::nodes);
        row("info", reports::info);
        row("myid", reports::myId);
        if (core.state().config(Directives.ANSWER_AS).isNewerThanRedis7()) {
            row("myshardid", reports::myShardId);
        }
        row("slots", new SlotsReply(core.state())::write);
        row("shards", new ShardsReply(core.state())::write);
        row("links", reports::links);
        row("keyslot", reports::keySlot);
        row("countkeysinslot", reports::countKeys);
        row("getkeysinslot", reports::getKeys);
        row("replicas", reports::replicas);
        row("slaves", reports::replicas);
        row("count-failure-reports", reports::failureReports);
        rows.add(HelpCommand.of("cluster", ClusterHelp.text(core.state().config(Directives.ANSWER_AS))));
    }

    private void addSlotCommands() {
        SlotCommands slots = new SlotCommands(core.state());
        addMutating("addslots", slots::addSlots);
        addMutating("delslots", slots::delSlots);
        addMutating("addslotsrange", slots::addRanges);
        addMutating("delslotsrange", slots::delRanges);
        addMutating("flushslots", slots::flush);
        addMutating("setslot", new SetSlotCommand(core)::execute);
    }

    /** Registers the atomic slot migration commands of Valkey 9. */
    private void addMigrations() {
        MigrationCommands migrations = new MigrationCommands(core.state(), core.migrations());
        addMutating("migrateslots", migrations::migrate);
        addMutating("getslotmigrations", migrations::get);
        addMutating("cancelslotmigrations", migrations::cancel);
        addMutating("syncslots", migrations::sync);
    }

    private void addMembership() {
        MembershipCommands members = new MembershipCommands(core);
        addMutating("meet", members::meet);
        addMutating("forget", members::forget);
        addMutating("reset", members::reset);
        addMutating("saveconfig", members::saveConfig);
        addMutating("replicate", members::replicate);
        FailoverCommands failover = new FailoverCommands(core);
        addMutating("failover", failover::failover);
        addMutating("bumpepoch", failover::bumpEpoch);
        addMutating("set-config-epoch", failover::setConfigEpoch);
    }

    private void addClientModes() {
        clientMode("asking", client -> client.asking = true);
        clientMode("readonly", client -> client.readOnly = true);
        clientMode("readwrite", client -> client.readOnly = false);
    }

    private void clientMode(String name, Consumer<Client> set) {
        rows.add(command(name, call -> {
            set.accept(call.client());
            call.reply().ok();
        }));
    }

    /** Registers a sub-command that changes state. Its follow-up work runs before the reply is sent. */
    private void addMutating(String name, CommandHandler handler) {
        row(name, call -> {
            handler.execute(call);
            core.settle();
        });
    }

    private void row(String name, CommandHandler handler) {
        rows.add(command("cluster|" + name, handler));
    }
}
