package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.model.deployment.NodeReply;
import org.jspecify.annotations.Nullable;

/** Polls servers with INFO and reads their run id, role and replication state, and the replicas of a master. */
final class InfoReading {
    private static final Pattern REPLICA = Pattern.compile("slave\\d+");
    private static final long MILLIS = 1000;

    private final SentinelContext sentinel;
    private final InstanceRegister register;
    private final RoleWatch roles;

    InfoReading(SentinelContext sentinel, InstanceRegister register, RoleWatch roles) {
        this.sentinel = sentinel;
        this.register = register;
        this.roles = roles;
    }

    void ask(WatchedServer server) {
        ServerConnection connection = server.link.commands;
        if (connection != null) {
            server.infoAskedOn = connection;
            connection.send(
                    reply -> answered(server, reply), server.master().settings.command("INFO"));
        }
    }

    private void answered(WatchedServer server, NodeReply reply) {
        server.infoAskedOn = null;
        boolean gone = server instanceof KnownReplica replica
                && replica.master().replicas.get(replica.name) != replica;
        if (!gone && reply instanceof NodeReply.Text text) {
            read(server, text.exact());
            sentinel.decideSoon(server.master());
        }
    }

    private void read(WatchedServer server, String text) {
        server.infoAt = sentinel.now();
        server.info = text;
        Map<String, String> fields = new HashMap<>();
        text.lines().forEach(line -> {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(line.substring(0, colon), line.substring(colon + 1));
            }
        });
        readRunId(server, fields.get("run_id"));
        if (server instanceof MonitoredMaster master) {
            readReplicas(master, fields);
        } else if (server instanceof KnownReplica replica) {
            readOwnView(replica, fields);
        }
        String role = fields.get("role");
        if (role != null) {
            roles.reported(server, role.equals("master"));
        }
    }

    /** Records the run id. A changed id means that the server has restarted. */
    private void readRunId(WatchedServer server, @Nullable String runId) {
        if (runId == null || runId.equals(server.runId)) {
            return;
        }
        if (!server.runId.isEmpty()) {
            sentinel.events.notice("+reboot", server);
            if (server instanceof MonitoredMaster master && master.settings.rebootDownAfterMillis != 0) {
                master.rebootedAt = sentinel.now();
            }
        }
        server.runId = runId;
    }

    private void readReplicas(MonitoredMaster master, Map<String, String> fields) {
        List<InstanceAddress> listed = new ArrayList<>();
        List<KnownReplica> added = new ArrayList<>();
        fields.forEach((name, value) -> {
            InstanceAddress address = REPLICA.matcher(name).matches() ? replicaAddress(value) : null;
            if (address != null && address.port() != 0) {
                listed.add(address);
                Optional.ofNullable(register.addReplica(master, address)).ifPresent(added::add);
            }
        });
        for (KnownReplica replica : added) {
            sentinel.events.notice("+slave", replica);
            sentinel.configuration.changed();
        }
        sentinel.discoveries.found(master, listed, added);
    }

    /** {@code ip=10.0.0.2,port=6379,state=online,…} */
    private @Nullable InstanceAddress replicaAddress(String value) {
        Map<String, String> parts = new HashMap<>();
        for (String part : value.split(",")) {
            int equals = part.indexOf('=');
            parts.put(part.substring(0, Math.max(0, equals)), part.substring(equals + 1));
        }
        return register.resolvedOrName(parts.getOrDefault("ip", ""), (int) number(parts.get("port"), 0));
    }

    private void readOwnView(KnownReplica replica, Map<String, String> fields) {
        replica.masterLinkDownMillis = number(fields.get("master_link_down_since_seconds"), 0) * MILLIS;
        String host = fields.getOrDefault("master_host", replica.masterHost);
        int port = (int) number(fields.get("master_port"), replica.masterPort);
        if (!host.equalsIgnoreCase(replica.masterHost) || port != replica.masterPort) {
            replica.masterHost = host;
            replica.masterPort = port;
            replica.masterChangedAt = sentinel.now();
        }
        replica.masterLinkUp = "up".equals(fields.get("master_link_status"));
        replica.priority = (int) number(fields.get("slave_priority"), replica.priority);
        replica.offset = number(fields.get("slave_repl_offset"), replica.offset);
        replica.announced = number(fields.get("replica_announced"), 1) != 0;
    }

    private static long number(@Nullable String text, long otherwise) {
        return text == null ? otherwise : Arguments.integerOr(Arguments.bytes(text.trim()), otherwise);
    }
}
