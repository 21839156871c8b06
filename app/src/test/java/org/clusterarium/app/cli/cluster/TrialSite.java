package org.clusterarium.app.cli.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.ProductionServers;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;

/** Where an {@link AbilityTrial} starts its servers, and how the program gets in. */
interface TrialSite extends AutoCloseable {
    RedisProcess clusterNode();

    /** A master and its replica. */
    List<RedisProcess> pair();

    List<RedisProcess> sentinels(RedisProcess master);

    NodeAddress address(RedisProcess server);

    /** The address that a user types for a cluster of these nodes. */
    NodeAddress seed(List<RedisProcess> nodes);

    List<String> options();

    /** An empty server to which a migration can go. */
    RedisProcess target();

    @Override
    void close();

    /** One address with many ports, and no login. */
    final class Loopback implements TrialSite {
        private final TestServer version;
        private final List<Runnable> closers = new ArrayList<>();
        private TestDeployment pair;

        Loopback(TestServer version) {
            this.version = version;
        }

        private RedisProcess kept(RedisProcess server) {
            closers.add(server::close);
            return server;
        }

        @Override
        public RedisProcess clusterNode() {
            return kept(RedisProcess.start(version, "--cluster-enabled", "yes"));
        }

        @Override
        public List<RedisProcess> pair() {
            pair = TestDeployment.replicated(version, 1);
            closers.add(pair::close);
            return pair.servers();
        }

        @Override
        public List<RedisProcess> sentinels(RedisProcess master) {
            return pair.withSentinels(version, 3).sentinels();
        }

        @Override
        public NodeAddress address(RedisProcess server) {
            return server.address();
        }

        @Override
        public NodeAddress seed(List<RedisProcess> nodes) {
            return nodes.getFirst().address();
        }

        @Override
        public List<String> options() {
            return List.of();
        }

        @Override
        public RedisProcess target() {
            return kept(RedisProcess.start(TestServer.VALKEY_9));
        }

        @Override
        public void close() {
            closers.forEach(Runnable::run);
        }
    }

    /** Host names, TLS, a user and a load balancer. */
    final class Production implements TrialSite {
        private final ProductionServers servers;
        private int hosts;

        Production(Path folder, TestServer version) {
            servers = new ProductionServers(folder, version);
        }

        @Override
        public RedisProcess clusterNode() {
            return servers.clusterNode(++hosts);
        }

        @Override
        public List<RedisProcess> pair() {
            RedisProcess master = servers.server(++hosts);
            return List.of(master, servers.replica(++hosts, master));
        }

        @Override
        public List<RedisProcess> sentinels(RedisProcess master) {
            return servers.sentinels(3, master);
        }

        @Override
        public NodeAddress address(RedisProcess server) {
            return servers.address(server);
        }

        @Override
        public NodeAddress seed(List<RedisProcess> nodes) {
            return servers.balancer(nodes);
        }

        @Override
        public List<String> options() {
            return servers.options();
        }

        @Override
        public RedisProcess target() {
            return servers.server(++hosts);
        }

        @Override
        public void close() {
            servers.close();
        }
    }
}
