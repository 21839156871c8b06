package org.clusterarium.model.setup;

import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;

/** Writes a {@code redis.conf} or {@code sentinel.conf}. Each value stays one word, whatever characters it has. */
public final class ServerConfig {
    private static final int HEX = 16;

    private final StringBuilder text = new StringBuilder();

    /** Adds a directive. */
    public ServerConfig set(String directive, Object... values) {
        text.append(directive);
        for (Object value : values) {
            text.append(' ').append(quoted(value.toString()));
        }
        text.append('\n');
        return this;
    }

    /** Adds a directive if the condition holds. */
    public ServerConfig setIf(boolean applies, String directive, Object... values) {
        return applies ? set(directive, values) : this;
    }

    /** @param needsPlainBus whether the server must be told that its bus has no TLS. Older servers refuse that line */
    public ServerConfig cluster(long timeoutMillis, boolean needsPlainBus) {
        return set("cluster-enabled", "yes")
                .set("cluster-node-timeout", timeoutMillis)
                .setIf(needsPlainBus, "cluster-bus-port-protected-mode", "no");
    }

    public ServerConfig replicaOf(NodeAddress master) {
        return set("replicaof", master.host(), master.port());
    }

    /** Makes a Sentinel monitor a master. */
    public ServerConfig monitor(String name, NodeAddress master, MonitorSettings settings) {
        set("sentinel monitor", name, master.host(), master.port(), settings.quorum());
        settings.byOption()
                .forEach((option, value) -> setIf(!option.equals("quorum"), "sentinel", option, name, value));
        return this;
    }

    public String text() {
        return text.toString();
    }

    /** Quotes a word for the parser of the servers ({@code sds.c}, sdssplitargs). */
    private static String quoted(String word) {
        if (word.matches("[A-Za-z0-9_./:-]+")) {
            return word;
        }
        StringBuilder quoted = new StringBuilder("\"");
        for (char character : word.toCharArray()) {
            if (character < ' ') {
                quoted.append("\\x")
                        .append(Character.forDigit(character / HEX, HEX))
                        .append(Character.forDigit(character % HEX, HEX));
            } else {
                quoted.append(character == '"' || character == '\\' ? "\\" : "").append(character);
            }
        }
        return quoted.append('"').toString();
    }
}
