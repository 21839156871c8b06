package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.config.ConfigFile;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.driver.EmbeddedNode;
import org.clusterarium.embeddednode.driver.NodeStartException;
import org.clusterarium.embeddednode.driver.NodeTap;
import org.clusterarium.embeddednode.node.ServerKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.scenario.RedisCores;

/** Provides the start configuration of a lab process: a server with keys, or a Sentinel. */
@FunctionalInterface
public interface LabCore {
    /**
     * The parameters for the process's next start, read from the files that it left.
     *
     * @param address its current address
     * @throws NodeStartException if the files cannot be read
     */
    EmbeddedNode.Start next(NodeTap tap, NodeAddress address) throws NodeStartException;

    /** A node that is or will be in a cluster. */
    static LabCore ofCluster(Path folder, LabOptions options) {
        return (tap, address) -> {
            ConfigStore config = RedisCores.configuration(address, options.nodeTimeoutMillis(), options.server());
            config.set(Directives.BIND_SOURCE_ADDR, address.host());
            config.set(Directives.DIR, folder.toString());
            options.applyPassword(config);
            return new EmbeddedNode.Start(config, null, tap, EmbeddedNode.newSeed());
        };
    }

    /**
     * A server outside a cluster.
     *
     * @param file its configuration, which it rewrites
     * @param text of the file before the first start
     */
    static LabCore ofServer(Path file, String text, LabOptions options) {
        return (tap, address) -> {
            ConfigStore config = read(file, text, new ConfigStore(), address);
            config.set(Directives.ANSWER_AS, options.server());
            return new EmbeddedNode.Start(config, file, tap, EmbeddedNode.newSeed());
        };
    }

    /** A Sentinel, as {@link #ofServer}. */
    static LabCore ofSentinel(Path file, String text) {
        return (tap, address) -> new EmbeddedNode.Start(
                read(file, text, ConfigStore.forSentinel(), address),
                file,
                tap,
                EmbeddedNode.newSeed(),
                ServerKind.SENTINEL);
    }

    private static ConfigStore read(Path file, String initial, ConfigStore config, NodeAddress address)
            throws NodeStartException {
        try {
            if (Files.notExists(file)) {
                Files.writeString(file, initial);
            }
            String text = Files.readString(file);
            ConfigFile.read(text, config, path -> null);
            config.startedFrom(text);
            config.set(Directives.PORT, (long) address.port());
            config.set(Directives.BIND, address.host());
            config.set(Directives.BIND_SOURCE_ADDR, address.host());
            return config;
        } catch (IOException | ConfigException e) {
            throw new NodeStartException("The configuration " + file + " cannot be used: " + e.getMessage(), e);
        }
    }
}
