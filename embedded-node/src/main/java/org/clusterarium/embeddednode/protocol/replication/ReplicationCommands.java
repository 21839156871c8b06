package org.clusterarium.embeddednode.protocol.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import java.util.Locale;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.command.CommandError;

/** The commands of replication, from clients and from replicas. */
final class ReplicationCommands {
    private static final String WAIT_AT_REPLICA =
            "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica is configured to be"
                    + " writable (which is not the default) writes to replicas are just local and are not propagated.";

    private final NodeEnvironment node;
    private final Synchroniser synchroniser;
    private final AttachedReplicas replicas;
    private final WaitingClients waiting;
    private final ReplicationReport report;
    private final CoordinatedFailover failover;

    ReplicationCommands(
            NodeEnvironment node,
            Synchroniser synchroniser,
            AttachedReplicas replicas,
            WaitingClients waiting,
            ReplicationReport report,
            CoordinatedFailover failover) {
        this.failover = failover;
        this.node = node;
        this.synchroniser = synchroniser;
        this.replicas = replicas;
        this.waiting = waiting;
        this.report = report;
    }

    List<CommandSpec> table() {
        return List.of(
                command("replicaof", this::replicaOf),
                command("slaveof", this::replicaOf),
                command("psync", synchroniser::synchronise),
                command("sync", synchroniser::synchronise),
                command("replconf", this::replconf),
                command("wait", this::await),
                command("failover", failover::command),
                command("role", call -> report.role(call.reply())));
    }

    private void replicaOf(CommandCall call) {
        String host = text(call, 1);
        if (node.cluster() != null) {
            call.reply().error("ERR REPLICAOF not allowed in cluster mode.");
        } else if (failover.isUnderWay()) {
            call.reply().error("ERR REPLICAOF not allowed while failing over.");
        } else if (host.equalsIgnoreCase("no") && text(call, 2).equalsIgnoreCase("one")) {
            promote(call);
        } else if (call.client().isReplica) {
            call.reply().error("ERR Command is not valid when client is a replica.");
        } else {
            follow(call, host);
        }
    }

    private void promote(CommandCall call) {
        if (node.replication().isReplica()) {
            node.replication().becomeMaster();
            node.log(LogLevel.NOTICE, "MASTER MODE enabled (user request from '" + describe(call.client()) + "')");
        }
        call.reply().ok();
    }

    private void follow(CommandCall call, String host) {
        long port = number(text(call, 2));
        if (port < 0 || port > 65535) {
            call.reply().error("ERR Invalid master port");
        } else if (host.equalsIgnoreCase(node.replication().masterHost())
                && port == node.replication().masterPort()) {
            node.log(
                    LogLevel.NOTICE,
                    "REPLICAOF would result into synchronization with the master we are already connected with. No"
                            + " operation performed.");
            call.reply().simple("OK Already connected to specified master");
        } else {
            node.replication().replicateFrom(host, (int) port);
            node.log(
                    LogLevel.NOTICE,
                    "REPLICAOF " + host + ":" + port + " enabled (user request from '" + describe(call.client())
                            + "')");
            call.reply().ok();
        }
    }

    private static String describe(Client client) {
        return "id=" + client.id() + " addr=" + client.remoteAddress() + " laddr=" + client.localAddress() + " name="
                + client.name;
    }

    private void replconf(CommandCall call) {
        if (call.args().length % 2 == 0) {
            call.reply().error("ERR syntax error");
            return;
        }
        for (int i = 1; i < call.args().length; i += 2) {
            String option = text(call, i).toLowerCase(Locale.ROOT);
            if (option.equals("ack")) {
                acknowledged(call.client(), number(text(call, i + 1)));
                return;
            }
            if (option.equals("getack")) {
                return;
            }
            applyReplconfOption(call.client(), option, text(call, i + 1));
        }
        call.reply().ok();
    }

    private void applyReplconfOption(Client client, String option, String value) {
        AttachedReplica replica = replicas.introduce(client);
        switch (option) {
            case "listening-port" -> {
                long port = number(value);
                if (port < 0 || port > 65535) {
                    throw CommandError.notAnInteger();
                }
                replica.listeningPort = (int) port;
            }
            case "ip-address" -> {
                if (value.length() > 255) {
                    throw new CommandError("ERR REPLCONF ip-address provided by replica instance is too long: "
                            + value.length() + " bytes");
                }
                replica.announcedIp = value;
            }
            case "capa" -> replica.understandsNewIds |= value.equalsIgnoreCase("psync2");
            case "version" -> {}
            default -> throw new CommandError("ERR Unrecognized REPLCONF option: " + option);
        }
    }

    private void acknowledged(Client client, long offset) {
        AttachedReplica replica = replicas.of(client);
        if (replica != null && client.isReplica) {
            replica.acknowledgedOffset = Math.max(replica.acknowledgedOffset, offset);
            replica.acknowledgedAtMillis = node.nowMillis();
            waiting.check();
            failover.check();
        }
    }

    private void await(CommandCall call) {
        if (node.replication().isReplica()) {
            call.reply().error(WAIT_AT_REPLICA);
            return;
        }
        long wanted = number(text(call, 1));
        long timeout = number(text(call, 2));
        if (wanted == Long.MIN_VALUE) {
            call.reply().error("ERR value is not an integer or out of range");
        } else if (timeout == Long.MIN_VALUE) {
            call.reply().error("ERR timeout is not an integer or out of range");
        } else if (timeout < 0) {
            call.reply().error("ERR timeout is negative");
        } else {
            waiting.await(call.client(), wanted, timeout);
        }
    }

    private static String text(CommandCall call, int index) {
        return new String(call.args()[index], UTF_8);
    }

    /** Parses a number; returns {@code Long.MIN_VALUE} if the text is not one. */
    private static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            return Long.MIN_VALUE;
        }
    }
}
