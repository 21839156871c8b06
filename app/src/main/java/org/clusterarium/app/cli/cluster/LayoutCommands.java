package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.OperationCommand.Surveyed;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.cli.operation.SlotMoveCommand;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.HostReplacement;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.NodeAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The jobs of the {@link LayoutPlanner}. */
public final class LayoutCommands {
    private static final String SHUTDOWN = "Stop the cluster nodes that leave.";

    private LayoutCommands() {}

    private static List<EmptyNode> emptyNodes(Surveyed cluster, Stream<NodeAddress> servers, Environment environment) {
        return servers.map(server -> cluster.candidates()
                        .ask(cluster.topology(), server, environment.domainsOfNewcomers(cluster.session())))
                .toList();
    }

    /** {@code cluster add-shard}. */
    @Command(name = "add-shard", description = "Adds a master with its replicas, and gives it its share of the slots.")
    public static final class AddShard extends SlotMoveCommand {
        @Mixin
        private final Seeds seeds = new Seeds();

        @Option(
                names = "--with",
                paramLabel = "NEW",
                split = ",",
                required = true,
                description = "The empty servers, as HOST:PORT,HOST:PORT.")
        private List<String> servers = List.of();

        @Override
        protected ConnectionRequest servers() {
            servers.forEach(this::address);
            return request(seeds.all);
        }

        @Override
        protected boolean movesSlots() {
            return true;
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            return cluster.with(LayoutPlanner.addShard(
                    cluster.picture(), emptyNodes(cluster, servers.stream().map(this::address), environment)));
        }
    }

    /** {@code cluster remove-shard}. */
    @Command(
            name = "remove-shard",
            description = "Moves the slots of a shard to the other masters, and removes all its servers.")
    public static final class RemoveShard extends SlotMoveCommand {
        @Parameters(
                paramLabel = "[HOST:PORT] NODE",
                arity = "1..2",
                description = "One node of the cluster, then any server of the shard, by id or address.")
        private List<String> words = List.of();

        @Option(names = "--shutdown", description = SHUTDOWN)
        private boolean shutdown;

        @Override
        protected ConnectionRequest servers() {
            return request(requireOneSeed(seedsBeforeNode(words)));
        }

        @Override
        protected boolean movesSlots() {
            return true;
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            return cluster.with(LayoutPlanner.removeShard(cluster.picture(), cluster.node(words.getLast()), shutdown));
        }

        @Override
        protected int perform(Session session, PreviewedPlan planned) throws IOException {
            return dropSeeds(super.perform(session, planned), session, planned);
        }
    }

    /** {@code cluster replace-host}. */
    @Command(name = "replace-host", description = "Replaces all servers and Sentinels of a host, which may be dead.")
    public static final class ReplaceHost extends OperationCommand {
        @Mixin
        private final Seeds seeds = new Seeds();

        @Option(
                names = "--host",
                paramLabel = "HOST",
                required = true,
                description = "The host that leaves, by name or address.")
        private String leaving = "";

        @Option(
                names = "--with",
                paramLabel = "NEW",
                split = ",",
                description = "The empty servers that come, as HOST:PORT,HOST:PORT.")
        private List<String> servers = List.of();

        @Option(
                names = "--with-sentinel",
                paramLabel = "NEW",
                split = ",",
                description = "The Sentinels that come, as HOST:PORT.")
        private List<String> sentinels = List.of();

        @Option(names = "--shutdown", description = SHUTDOWN + " Servers outside a cluster are always stopped.")
        private boolean shutdown;

        @Option(
                names = "--forget-servers",
                description =
                        "Let the Sentinels forget dead servers that would start again as masters. Use it if they are gone for good.")
        private boolean forgetsServers;

        @Override
        protected Set<Harm> accepted() {
            Set<Harm> accepted = super.accepted();
            if (forgetsServers) {
                accepted.add(Harm.FORGET_SERVERS);
            }
            return accepted;
        }

        @Override
        protected ConnectionRequest servers() {
            Stream.concat(servers.stream(), sentinels.stream()).forEach(this::address);
            return request(seeds.all);
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            HostReplacement request = new HostReplacement(
                    leaving,
                    emptyNodes(cluster, servers.stream().map(this::address), environment),
                    sentinels.stream().map(this::address).toList(),
                    cluster.session().absentReplicas(environment.knownServers()).silent().stream()
                            .map(this::address)
                            .toList(),
                    shutdown);
            return cluster.with(LayoutPlanner.replaceHost(cluster.picture(), request));
        }

        @Override
        protected int perform(Session session, PreviewedPlan planned) throws IOException {
            return dropSeeds(super.perform(session, planned), session, planned);
        }
    }

    /** {@code cluster spread}. */
    @Command(
            name = "spread",
            description = "Spreads masters and replicas over hosts and zones, with the fewest full syncs.")
    public static final class Spread extends OperationCommand {
        @Mixin
        private final Seeds seeds = new Seeds();

        @Option(
                names = "--with",
                paramLabel = "NEW",
                split = ",",
                description = "Empty servers that join as replicas, as HOST:PORT,HOST:PORT.")
        private List<String> servers = List.of();

        @Override
        protected ConnectionRequest servers() {
            servers.forEach(this::address);
            return request(seeds.all);
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            return cluster.with(LayoutPlanner.spread(
                    cluster.picture(), emptyNodes(cluster, servers.stream().map(this::address), environment)));
        }
    }
}
