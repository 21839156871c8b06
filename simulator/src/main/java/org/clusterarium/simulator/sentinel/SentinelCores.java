package org.clusterarium.simulator.sentinel;

import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.config.ConfigFile;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.NodeBoot;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.embeddednode.node.ServerKind;
import org.clusterarium.simulator.engine.CoreFactory;

/** Starts the real cores of servers and Sentinels from their configuration files, which both rewrite. */
public final class SentinelCores implements CoreFactory {
    private final Files files;

    /** A node's kind and its initial configuration file. */
    public record InitialConfig(ServerKind kind, String file) {}

    /** Provides the initial configuration of every node, including nodes added later. */
    @FunctionalInterface
    public interface Files {
        InitialConfig of(String ip, int port);
    }

    public SentinelCores(Files files) {
        this.files = files;
    }

    @Override
    public NodeCore boot(BootRequest request) {
        InitialConfig first = files.of(request.ip(), request.port());
        ServerKind kind = first.kind();
        ConfigStore config = kind == ServerKind.SENTINEL ? ConfigStore.forSentinel() : new ConfigStore();
        String saved = request.disk().configFile();
        String text = saved == null ? first.file() : saved;
        try {
            ConfigFile.read(text, config, path -> null);
            config.startedFrom(text);
            return kind.create(new NodeBoot(config, request.seed(), null, HostFacts.NONE, request.nowMicros()));
        } catch (ConfigException e) {
            throw new IllegalStateException("a node cannot start from its own file: " + e.text() + text, e);
        }
    }
}
