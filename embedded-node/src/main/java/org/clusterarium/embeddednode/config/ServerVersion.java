package org.clusterarium.embeddednode.config;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The server versions that a node can emulate, in order of release; {@code clusterarium-answer-as} chooses one. */
public enum ServerVersion {
    REDIS_7_0("redis-7.0", "redis", "7.0.15", "7.0.15"),
    REDIS_8_0("redis-8.0", "redis", "8.0.6", "8.0.6"),
    VALKEY_9_1("valkey-9.1", "valkey", "9.1.2", "7.2.4");

    private final String label;
    private final String server;
    private final String version;
    private final String redisVersion;

    ServerVersion(String label, String server, String version, String redisVersion) {
        this.label = label;
        this.server = server;
        this.version = version;
        this.redisVersion = redisVersion;
    }

    /** Returns the name of this version in the configuration, such as {@code valkey-9.1}. */
    public String label() {
        return label;
    }

    /** The server name in the reply to HELLO: {@code redis} or {@code valkey}. */
    public String server() {
        return server;
    }

    /** The version in the reply to HELLO, e.g. {@code 9.1.2}. */
    public String version() {
        return version;
    }

    /** What INFO shows as {@code redis_version}: for Valkey the redis-server that it is compatible with. */
    public String redisVersion() {
        return redisVersion;
    }

    public boolean isValkey() {
        return this == VALKEY_9_1;
    }

    /** Whether it has the features added after redis-server 7.0: hash field expiration, CLIENT SETINFO, shard ids. */
    public boolean isNewerThanRedis7() {
        return this != REDIS_7_0;
    }

    /** The server of that label in any case, null when there is none. */
    public static @Nullable ServerVersion of(String label) {
        for (ServerVersion version : values()) {
            if (version.label.equalsIgnoreCase(label)) {
                return version;
            }
        }
        return null;
    }

    /** All labels. */
    public static List<String> labels() {
        return Arrays.stream(values()).map(ServerVersion::label).toList();
    }
}
