package org.clusterarium.simulator.scenario;

import java.util.function.Consumer;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.NodeBoot;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.embeddednode.core.NodeNumbers;
import org.clusterarium.embeddednode.core.ScriptHost;
import org.clusterarium.embeddednode.lua.LuaEngine;
import org.clusterarium.embeddednode.node.NodeFactory;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.engine.CoreFactory;

/** Starts the real node core for a simulation: a cluster node with its AOF on. */
public final class RedisCores implements CoreFactory {
    /** The AOF size from which it is rewritten. It is small, because simulated disks are memory and simulations may run for hours. */
    private static final long LARGEST_AOF = 128 << 10;

    private final long nodeTimeoutMillis;
    private final ServerVersion answerAs;
    private final Consumer<ConfigStore> settings;

    /** @param nodeTimeoutMillis {@code cluster-node-timeout} */
    public RedisCores(long nodeTimeoutMillis) {
        this(nodeTimeoutMillis, Directives.ANSWER_AS.defaultValue());
    }

    /** @param answerAs the server whose behaviour the nodes have */
    public RedisCores(long nodeTimeoutMillis, ServerVersion answerAs) {
        this(nodeTimeoutMillis, answerAs, config -> {});
    }

    /** @param settings sets what differs from a node of a lab */
    public RedisCores(long nodeTimeoutMillis, ServerVersion answerAs, Consumer<ConfigStore> settings) {
        this.nodeTimeoutMillis = nodeTimeoutMillis;
        this.answerAs = answerAs;
        this.settings = settings;
    }

    /** The host facts of a simulated node, which has no process of its own: only the shared node numbers and the script engine. */
    private record SimulatedProcess(NodeNumbers nodeNumbers) implements HostFacts {
        @Override
        public ScriptHost scripts() {
            return LuaEngine::create;
        }
    }

    @Override
    public NodeCore boot(BootRequest request) {
        ConfigStore config = configuration(NodeAddress.of(request.ip(), request.port()), nodeTimeoutMillis, answerAs);
        config.set(Directives.PROTECTED_MODE, false);
        config.set(Directives.AUTO_AOF_REWRITE_MIN_SIZE, LARGEST_AOF);
        settings.accept(config);
        return NodeFactory.create(new NodeBoot(
                config,
                request.seed(),
                request.disk().clusterConfig(),
                new SimulatedProcess(request.numbers()),
                request.nowMicros()));
    }

    /** The settings of a cluster's node in a lab, on real sockets or simulated: it persists to an AOF only, and starts a full sync without delay. */
    public static ConfigStore configuration(NodeAddress address, long nodeTimeoutMillis, ServerVersion answerAs) {
        ConfigStore config = new ConfigStore();
        config.set(Directives.PORT, (long) address.port());
        config.set(Directives.BIND, address.host());
        config.set(Directives.CLUSTER_ENABLED, true);
        config.set(Directives.ANSWER_AS, answerAs);
        config.set(Directives.CLUSTER_ANNOUNCE_IP, address.host());
        config.set(Directives.CLUSTER_NODE_TIMEOUT, nodeTimeoutMillis);
        config.set(Directives.APPENDONLY, true);
        config.set(Directives.SAVE, "");
        config.set(Directives.REPL_DISKLESS_SYNC_DELAY, 0L);
        return config;
    }
}
