package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.cli.base.Verdicts;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.cli.operation.SlotMoveCommand;
import org.clusterarium.app.engine.operation.run.ConfigurationChange;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.operation.run.StoredFactsReader.AbsentReplicas;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code cluster} that change single nodes: their membership, role or configuration. */
public final class NodeCommands {
    private NodeCommands() {}

    private static Plan inOrder(List<Plan> parts) {
        return parts.stream().reduce((first, next) -> next.after(first)).orElseThrow();
    }

    /** {@code cluster add-node}. */
    @Command(name = "add-node", description = "Adds an empty server as a master or a replica.")
    public static final class Add extends SlotMoveCommand {
        /** Obstacles that mean the server holds data. They do not stop a future replica, because it does a full sync anyway. */
        private static final Set<PlanObstacle> HOLDS_DATA = Set.of(PlanObstacle.HAS_SLOTS, PlanObstacle.NOT_EMPTY);

        @Parameters(index = "0", paramLabel = "NEW", description = "The empty server, as HOST:PORT.")
        private String newcomer = "";

        @Parameters(
                index = "1..*",
                paramLabel = "HOST:PORT",
                arity = "0..*",
                description = "Nodes of the cluster, or redis:// URIs. One is enough.")
        private List<String> seeds = List.of();

        @Option(
                names = {"--replica", "--cluster-replica", "--cluster-slave"},
                description = "Add it as a replica. Without --master-id, the master with the fewest replicas gets it.")
        private boolean replica;

        @Option(
                names = {"--master-id", "--cluster-master-id"},
                paramLabel = "NODE",
                description = "The master to follow, by id or address.")
        private Optional<String> master = Optional.empty();

        @Option(names = "--rebalance", description = "Give a new master its share of the slots.")
        private boolean rebalance;

        @Option(
                names = "--discard-keys",
                description =
                        "With --replica, delete the keys of a cluster node that lost its nodes.conf, even if the cluster lacks some of them.")
        private boolean discard;

        @Override
        protected ConnectionRequest servers() {
            address(newcomer);
            return request(seeds);
        }

        @Override
        protected boolean mayRunBeside(Path journal) throws IOException {
            return OperationJournals.permits(journal, PlanKind.ADD_NODE);
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            return cluster.with(add(cluster, address(newcomer), replica || master.isPresent()));
        }

        private Plan add(Surveyed cluster, NodeAddress address, boolean asReplica) {
            cluster.topology().nodes().stream()
                    .filter(node -> cluster.session()
                            .gateway()
                            .routes()
                            .reachable(node.address())
                            .hostAndPort()
                            .equals(address.hostAndPort()))
                    .findFirst()
                    .ifPresent(member -> {
                        throw new RefusedException(PlanObstacle.ALREADY_MEMBER, member.id());
                    });
            EmptyNode empty;
            try {
                empty = cluster.candidates().ask(cluster.topology(), address, environment::hostOf);
            } catch (RefusedException refused) {
                if (asReplica
                        && cluster.topology().has(Capability.BUS)
                        && HOLDS_DATA.contains(refused.reason().what())) {
                    return AddNodePlanner.asReplicaAgain(
                            cluster.picture(),
                            cluster.candidates().askReturning(address, environment::hostOf),
                            master.map(cluster::node),
                            discard);
                }
                throw refused;
            }
            return asReplica || !cluster.topology().has(Capability.SHARDS)
                    ? AddNodePlanner.asReplica(cluster.picture(), empty, master.map(cluster::node))
                    : AddNodePlanner.asMaster(
                            cluster.picture(),
                            empty,
                            rebalance ? Optional.of(RebalanceRequest.bySlots()) : Optional.empty());
        }
    }

    /** {@code cluster remove-node}. */
    @Command(
            name = "remove-node",
            aliases = "del-node",
            description = "Removes servers. First, other masters take their slots and replicas.")
    public static final class Remove extends SlotMoveCommand {
        @Parameters(
                paramLabel = "[HOST:PORT] NODE",
                arity = "1..*",
                description = "One node of the cluster, then the servers to remove, by id or address.")
        private List<String> words = List.of();

        @Option(
                names = "--by",
                paramLabel = "MEASURE",
                defaultValue = "SLOTS",
                description = "How to share its slots: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
        private Measure measure = Measure.SLOTS;

        @Option(names = "--hard-reset", description = "Give the removed server a new id.")
        private boolean hard;

        @Option(names = "--shutdown", description = "Stop its process at the end.")
        private boolean shutdown;

        /** The named servers that no server lists, so that only this program has to forget them. */
        private List<String> onlyRemembered = List.of();

        @Override
        protected ConnectionRequest servers() {
            return request(
                    words.size() == 1 ? seedsBeforeNode(words) : words.subList(0, words.size() - named().size()));
        }

        /** The servers to remove. The first of several words is the node to ask, unless an option names one. */
        private List<String> named() {
            return words.stream()
                    .skip(words.size() == 1 || isServerNamed() ? 0 : 1)
                    .toList();
        }

        @Override
        protected Set<Measure> measures() {
            return Set.of(measure);
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            AbsentReplicas absent = cluster.session().absentReplicas(environment.knownServers());
            onlyRemembered = named().stream()
                    .distinct()
                    .filter(one ->
                            absent.silent().contains(one) || absent.masters().contains(one))
                    .toList();
            List<Plan> parts = new ArrayList<>();
            for (String named : onlyRemembered) {
                if (shutdown && absent.masters().contains(named)) {
                    throw usageError(
                            named + " is a master of its own now, and clients may use it. Leave out --shutdown to"
                                    + " forget it. If you no longer need it, stop it yourself.");
                }
                parts.add(RemoveNodePlanner.forget(cluster.picture(), address(named)));
            }
            List<NodeId> members = named().stream()
                    .filter(one -> !onlyRemembered.contains(one))
                    .map(cluster::node)
                    .toList();
            if (!members.isEmpty()) {
                parts.add(RemoveNodePlanner.plan(
                        cluster.picture(), new RemoveNodeRequest(members, measure, hard, shutdown)));
            }
            return cluster.with(inOrder(parts));
        }

        @Override
        protected int perform(Session session, PreviewedPlan planned) throws IOException {
            int exit = super.perform(session, planned);
            if (Verdicts.isOk(exit) && !dryRun) {
                dropSeeds(session, planned);
            }
            return exit;
        }

        private void dropSeeds(Session session, PreviewedPlan planned) {
            ClusterTopology before = planned.survey().picture().topology();
            Function<ClusterNode, NodeAddress> reachable = node -> session.gateway()
                    .routes()
                    .reachable(node.id(), node.address())
                    .withoutBus();
            List<NodeAddress> removed = named().stream()
                    .map(named -> onlyRemembered.contains(named)
                            ? address(named).withoutBus()
                            : reachable.apply(
                                    before.node(session.node(named, before)).orElseThrow()))
                    .toList();
            List<NodeAddress> remaining = before.nodes().stream()
                    .filter(ClusterNode::isUsable)
                    .map(reachable)
                    .filter(address -> !removed.contains(address))
                    .toList();
            try {
                for (NodeAddress seed : removed) {
                    environment.dropSeed(
                            seed, remaining, environment.settings(servers()).ssh());
                }
            } catch (IOException e) {
                console.warn("the node is removed, but a saved connection still names it: " + Failures.message(e));
            }
        }
    }

    /** Changes roles. Only a dead master knew all its replicas, so this also asks the servers that {@code cluster check} has seen. */
    abstract static class RoleCommand extends OperationCommand {
        @Override
        protected Session open(ConnectionRequest request) throws IOException {
            Session session = super.open(request);
            // outside a cluster, servers that do not know each other must all be named
            if (session.topology().has(Capability.BUS)) {
                requireOneSeed(seedsBeforeNode(words()));
            }
            AbsentReplicas absent = session.absentReplicas(environment.knownServers());
            // they take part only if the user names them: a master may be separate on purpose, and a server that was
            // gone for long may be another one
            List<NodeAddress> named = Stream.concat(absent.masters().stream(), absent.silent().stream())
                    .filter(namedServers()::contains)
                    .map(this::address)
                    .toList();
            return named.isEmpty() ? session.with(absent) : session.with(absent).with(named);
        }

        abstract List<String> words();

        /** The servers whose roles the command line names, as typed. */
        abstract List<String> namedServers();
    }

    /** {@code cluster replicate}. */
    @Command(
            name = "replicate",
            description = "Makes a server a replica of another master. It must be a replica or an empty master.")
    public static final class Replicate extends RoleCommand {
        @Parameters(
                paramLabel = "[HOST:PORT] NODE",
                arity = "1..*",
                description = "A node of the cluster, then the server, by id or address.")
        private List<String> words = List.of();

        @Option(
                names = {"--master-id", "--cluster-master-id"},
                paramLabel = "NODE",
                description = "The new master, by id or address (default: the one with the fewest replicas).")
        private Optional<String> master = Optional.empty();

        @Override
        protected ConnectionRequest servers() {
            return request(seedsBeforeNode(words));
        }

        @Override
        List<String> words() {
            return words;
        }

        @Override
        List<String> namedServers() {
            return Stream.concat(Stream.of(words.getLast()), master.stream()).toList();
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            return cluster.with(
                    ReplicatePlanner.plan(cluster.picture(), cluster.node(words.getLast()), master.map(cluster::node)));
        }
    }

    /** {@code cluster failover}. */
    @Command(
            name = "failover",
            description = {
                "Promotes a replica, and waits until every node knows it.",
                "Outside a cluster: if the master is dead, name all its replicas first, unless 'cluster check' has just seen them."
            })
    public static final class Failover extends RoleCommand {
        @Parameters(
                paramLabel = "[HOST:PORT] NODE",
                arity = "1..*",
                description =
                        "A node of the cluster, then the replica to promote, or a master whose best replica is promoted.")
        private List<String> words = List.of();

        @Option(
                names = "--takeover",
                description =
                        "Promote without a vote if there is no majority, or outside a cluster if the master hangs. Dangerous in a network split.")
        private boolean takeover;

        @Override
        protected boolean mayRunBeside(Path journal) throws IOException {
            return OperationJournals.permits(journal, PlanKind.FAILOVER);
        }

        @Override
        protected ConnectionRequest servers() {
            return request(seedsBeforeNode(words));
        }

        @Override
        List<String> words() {
            return words;
        }

        @Override
        List<String> namedServers() {
            return List.of(words.getLast());
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            NodeId named = cluster.node(words.getLast());
            Optional<NodeId> master = cluster.topology().node(named).flatMap(ClusterNode::masterId);
            return cluster.with(FailoverPlanner.plan(
                    cluster.picture(), new FailoverRequest(master.orElse(named), master.map(any -> named), takeover)));
        }
    }

    /** {@code cluster maintenance}. */
    @Command(
            name = "maintenance",
            description = "Moves the masters away from one host after the other, and waits while you work on the host.")
    public static final class Maintenance extends OperationCommand {
        @Mixin
        private final Seeds seeds = new Seeds();

        @Option(
                names = "--host",
                paramLabel = "HOST",
                split = ",",
                description = "Hosts in this order (default: all). Can be repeated.")
        private List<String> hosts = List.of();

        @Option(names = "--fail-back", description = "Restore the current masters at the end.")
        private boolean failBack;

        @Option(
                names = "--node-by-node",
                description = "Work on one server after the other, replicas first. Use this for upgrades.")
        private boolean nodeByNode;

        @Option(
                names = "--to-version",
                paramLabel = "VERSION",
                defaultValue = "",
                description = {
                    "Version that each server must have after its restart, such as 8.6 or valkey-9.1.",
                    "Default: the version of the first server that comes back with another one."
                })
        private String version = "";

        @Override
        protected ConnectionRequest servers() {
            if (!version.isEmpty()) {
                version = ReportedVersion.typed(version)
                        .orElseThrow(() -> usageError(
                                "--to-version needs two numbers, as in 8.6 or valkey-9.1, not " + version + "."));
            }
            return request(seeds.all);
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            return cluster.with(
                    nodeByNode
                            ? MaintenancePlanner.nodeByNode(cluster.picture(), hosts, failBack, version)
                            : MaintenancePlanner.plan(cluster.picture(), hosts, failBack, version));
        }
    }

    /** {@code cluster set-config}. */
    @Command(
            name = "set-config",
            description = {
                "Sets configuration options on all nodes, or on some, in the order that you give.",
                "Nodes that have a configuration file also save them there."
            })
    public static final class SetConfig extends OperationCommand {
        @Parameters(
                paramLabel = "[HOST:PORT] OPTION=VALUE",
                arity = "1..*",
                description = "A node of the deployment, then the options, such as: maxmemory=4gb")
        private List<String> words = List.of();

        @Option(
                names = "--on",
                paramLabel = "NODE",
                split = ",",
                description = "Only on these nodes, by id or address (default: all).")
        private List<String> nodes = List.of();

        @Override
        protected ConnectionRequest servers() {
            return request(words.subList(0, words.size() - settings().size()));
        }

        /** The options with their values, in the order of the command line. */
        private Map<String, String> settings() {
            Predicate<String> isSetting = word -> word.matches("(?s)[\\w.-]+=.*");
            if (!isSetting.test(words.getLast())) {
                throw usageError("The options come last, as OPTION=VALUE. Put a value with spaces in quotes.");
            }
            Map<String, String> settings = new LinkedHashMap<>();
            for (String word : words.stream().dropWhile(isSetting.negate()).toList()) {
                String[] setting = word.split("=", 2);
                if (!isSetting.test(word)) {
                    throw usageError("Only OPTION=VALUE can follow an option. Put a value with spaces in quotes.");
                } else if (settings.put(setting[0].toLowerCase(Locale.ROOT), setting[1]) != null) {
                    throw usageError("The option " + setting[0] + " is given twice.");
                }
            }
            return settings;
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            Set<NodeId> chosen = nodes.stream().map(cluster::node).collect(Collectors.toSet());
            Predicate<NodeId> isChosen = node -> chosen.isEmpty() || chosen.contains(node);
            List<NodeObservation> answers = cluster.session().answers().stream()
                    .filter(answer -> isChosen.test(answer.id().orElseThrow()))
                    .toList();
            return cluster.with(inOrder(settings().entrySet().stream()
                    .map(setting -> ConfigurationChange.plan(
                            cluster.session().gateway().forPolling(),
                            cluster.picture(),
                            answers,
                            isChosen,
                            setting.getKey(),
                            setting.getValue()))
                    .toList()));
        }
    }
}
