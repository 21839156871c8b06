package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Masters with replicas, and their Sentinels if there are any. All are configured by files, which they rewrite when roles change. */
final class SentinelSetup implements LabSetup {
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_MILLIS = 20;

    private final LabOptions options;
    private final LabAddresses addresses;
    private final SentinelFiles files;
    private final LabTransport transport;

    SentinelSetup(LabOptions options, LabAddresses addresses, LabTransport transport) {
        this.transport = transport;
        this.options = options;
        this.addresses = addresses;
        this.files = new SentinelFiles(options, addresses);
    }

    @Override
    public List<Candidate> sentinels() {
        return addresses.sentinels();
    }

    @Override
    public LabCore server(NodeAddress address, Path folder) {
        return transport.serving(
                LabCore.ofServer(folder.resolve("redis.conf"), files.server(address, place(address, folder)), options));
    }

    @Override
    public LabCore sentinel(NodeAddress address, Path folder) {
        boolean isFirst = sentinels().stream().anyMatch(one -> one.address().equals(address));
        String place = place(address, folder);
        return transport.serving(LabCore.ofSentinel(
                folder.resolve("sentinel.conf"),
                isFirst ? files.sentinel(address, place) : SentinelFiles.common(address, place)));
    }

    @Override
    public NodeId identifySentinel(NodeAddress sentinel) throws IOException {
        try (OperatorConnection connection = new OperatorConnection(sentinel, transport)) {
            return new NodeId(connection.call("SENTINEL", "MYID").exact());
        }
    }

    private static String place(NodeAddress address, Path folder) {
        return "bind-source-addr " + address.host() + "\ndir \""
                + folder.toString().replace("\\", "\\\\") + "\"\n";
    }

    @Override
    public NodeId identify(NodeAddress server) {
        return AddressId.of(server);
    }

    @Override
    public void form(BiConsumer<NodeAddress, NodeId> identified)
            throws IOException, InterruptedException, LabStartException {
        addresses.nodes().forEach(node -> identified.accept(node.address(), AddressId.of(node.address())));
        long deadline = System.nanoTime() + LIMIT_NANOS;
        for (Candidate sentinel : addresses.sentinels()) {
            identified.accept(sentinel.address(), identifySentinel(sentinel.address()));
            awaitInfo(sentinel.address(), "sentinel", files::isComplete, deadline);
        }
        if (options.isPlainReplication()) {
            for (Candidate server : addresses.nodes()) {
                awaitInfo(server.address(), "replication", SentinelFiles::isLinked, deadline);
            }
        }
    }

    private void awaitInfo(NodeAddress node, String section, Predicate<String> isReady, long deadlineNanos)
            throws IOException, InterruptedException, LabStartException {
        try (OperatorConnection connection = new OperatorConnection(node, transport)) {
            String seen = connection.call("INFO", section).exact();
            while (!isReady.test(seen)) {
                if (System.nanoTime() > deadlineNanos) {
                    throw new LabStartException(
                            "The nodes did not find each other in time: " + node.hostAndPort() + " says " + seen);
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                seen = connection.call("INFO", section).exact();
            }
        }
    }
}
