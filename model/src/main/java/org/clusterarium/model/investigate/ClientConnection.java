package org.clusterarium.model.investigate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A connection of a client to a node.
 *
 * @param fields as CLIENT LIST names them; older servers have fewer
 * @param rate commands per second
 */
public record ClientConnection(NodeAddress node, Map<String, String> fields, double rate) {
    static final String TOTAL_COMMANDS = "tot-cmds";

    public ClientConnection {
        fields = Map.copyOf(fields);
    }

    /** Parses CLIENT LIST and skips malformed lines. */
    public static List<ClientConnection> parse(NodeAddress node, NodeReply reply) {
        List<ClientConnection> clients = new ArrayList<>();
        for (String line : reply.text().orElse("").split("\n")) {
            Map<String, String> fields = new HashMap<>();
            for (String field : line.strip().split(" ")) {
                int equals = field.indexOf('=');
                if (equals > 0) {
                    fields.put(field.substring(0, equals), field.substring(equals + 1));
                }
            }
            if (fields.containsKey("id") && fields.containsKey("addr")) {
                clients.add(new ClientConnection(node, fields, 0));
            }
        }
        return clients;
    }

    ClientConnection withRate(double perSecond) {
        return new ClientConnection(node, fields, perSecond);
    }

    public String text(String field) {
        return fields.getOrDefault(field, "");
    }

    /** Returns a numeric field; 0 if the server does not report it. */
    public long number(String field) {
        String value = text(field);
        return value.matches("-?[0-9]{1,18}") ? Long.parseLong(value) : 0;
    }

    public String address() {
        return text("addr");
    }

    /** The client's address without the port, which differs for each connection. */
    public String host() {
        return address().substring(0, Math.max(0, address().lastIndexOf(':')));
    }

    /** The name and version of the client library, if the client has reported them (possible since 7.2). */
    public String library() {
        return (text("lib-name") + " " + text("lib-ver")).strip();
    }

    /** Whether this is the link over which the node gets the writes of its master. They have already counted there. */
    boolean isMasterLink() {
        return text("flags").contains("M");
    }

    /** Whether the client is a replica of the node, its master, or a Sentinel (recognized by its client name). */
    public boolean isServer() {
        return text("flags").contains("S") || isMasterLink() || text("name").startsWith("sentinel-");
    }

    /** Whether the server counts the commands of each client, as Redis 8.2 and Valkey 8 do. Otherwise the rate is an estimate. */
    boolean isCounted() {
        return fields.containsKey(TOTAL_COMMANDS);
    }

    /** Whether it sent something in the last second. */
    boolean isBusy() {
        return number("idle") == 0 && !isServer();
    }
}
