package org.clusterarium.app.console;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.clusterarium.app.operation.backup.BackupScan;
import org.clusterarium.app.operation.run.ConfigurationChange;
import org.clusterarium.app.servers.survey.JoinCandidates;
import org.clusterarium.app.servers.survey.KeyFormats;
import org.clusterarium.app.servers.survey.OutsideServer;
import org.clusterarium.app.storage.AtomicFile;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.CreatePlanner;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.ImportPlanner;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RebalancePlanner;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.plan.RestorePlanner;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.words.PlanWords;

/** What the command line wants, as a plan for the cluster as it is. */
public final class OperationPlanner {
    /** What a replica to be may have: it copies everything anyway. */
    private static final Set<PlanObstacle> HOLDS_DATA = Set.of(PlanObstacle.HAS_SLOTS, PlanObstacle.NOT_EMPTY);

    private final ClusterJob.Connected look;
    private final JoinCandidates newcomers;
    private final ClusterSurvey survey;
    private final ClusterPicture picture;
    private final ClusterTopology now;
    private final NamedNodes named;

    OperationPlanner(ClusterJob.Connected look, OperationRequest.Wish wish) {
        this.look = look;
        this.newcomers = new JoinCandidates(
                look.gateway().watcher(),
                look.gateway().routes(),
                way -> look.gateway().routes(look.gateway().routes().with(List.of(way))));
        survey = look.closer(measures(wish));
        picture = survey.picture();
        now = picture.topology();
        named = new NamedNodes(look, now);
    }

    private static Set<Measure> measures(OperationRequest.Wish wish) {
        return switch (wish) {
            case OperationRequest.Rebalance rebalance -> Set.of(rebalance.measure());
            case OperationRequest.RemoveNode remove -> Set.of(remove.measure());
            // keys in the wrong place are found by counting
            case OperationRequest.Fix fix -> Set.of(Measure.KEYS);
            default -> Set.of();
        };
    }

    /**
     * A plan.
     *
     * @throws RefusedException if it cannot be done
     * @throws IOException if a plan's file cannot be read
     */
    PreviewedPlan draft(OperationRequest.Wish wish) throws IOException {
        return switch (wish) {
            case OperationRequest.Create create -> create(create);
            case OperationRequest.Fix fix -> fix(fix);
            case OperationRequest.Configure configure -> draft(configure(configure));
            case OperationRequest.Import keys -> importing(keys);
            case OperationRequest.ReshardChosen reshard -> reshard(reshard);
            case OperationRequest.ReshardNumber(var from, var to, var slots) ->
                draft(ReshardPlanner.plan(
                        picture,
                        new ReshardRequest.Number(
                                node(to), slots, from.stream().map(this::node).toList())));
            case OperationRequest.Rebalance rebalance -> {
                Plan plan = rebalance(rebalance);
                yield new PreviewedPlan(plan, survey, plan.isEmpty() ? balanced(rebalance) : List.of());
            }
            case OperationRequest.AddNode add -> draft(add(add));
            case OperationRequest.RemoveNode(var node, var measure, var hardReset, var shutdown) ->
                draft(RemoveNodePlanner.plan(picture, new RemoveNodeRequest(node(node), measure, hardReset, shutdown)));
            case OperationRequest.Failover failover -> draft(failover(failover));
            case OperationRequest.Replicate(var node, var master) ->
                draft(ReplicatePlanner.plan(picture, node(node), master.map(this::node)));
            case OperationRequest.Maintenance(var hosts, var failBack, var nodeByNode, var version) ->
                draft(
                        nodeByNode
                                ? MaintenancePlanner.nodeByNode(picture, hosts, failBack, version)
                                : MaintenancePlanner.plan(picture, hosts, failBack, version));
            case OperationRequest.Backup backup -> draft(BackupPlanner.plan(picture, backup.fromReplicas()));
            case OperationRequest.Restore restore -> restore(restore);
            case OperationRequest.Apply apply -> PreviewedPlan.ofSaved(stillEmpty(saved(apply.plan())), survey);
            case OperationRequest.OfSentinels sentinels ->
                new PreviewedPlan(sentinels(sentinels), survey, silentSentinels());
        };
    }

    private PreviewedPlan draft(Plan plan) {
        return new PreviewedPlan(plan, survey, List.of());
    }

    private Plan configure(OperationRequest.Configure configure) {
        Set<NodeId> chosen = configure.nodes().stream().map(this::node).collect(Collectors.toSet());
        return ConfigurationChange.plan(
                look.gateway().watcher(),
                picture,
                look.answers().stream()
                        .filter(answer ->
                                chosen.isEmpty() || chosen.contains(answer.id().orElseThrow()))
                        .toList(),
                configure.option(),
                configure.value());
    }

    private PreviewedPlan reshard(OperationRequest.ReshardChosen reshard) {
        NodeId target = node(reshard.to());
        Plan plan = ReshardPlanner.plan(picture, new ReshardRequest.Chosen(target, reshard.slots()));
        SlotSet stay = reshard.slots().minus(plan.movedSlots());
        String there = Reason.of(PlanObstacle.OWNS_ALREADY, reshard.to(), stay).text();
        if (plan.isEmpty()) {
            throw new RefusedException(PlanObstacle.OWNS_ALREADY, reshard.to(), stay);
        }
        return new PreviewedPlan(plan, survey, stay.isEmpty() ? List.of() : List.of(there));
    }

    private Plan rebalance(OperationRequest.Rebalance rebalance) {
        Map<NodeId, Double> weights = new LinkedHashMap<>();
        rebalance.weights().forEach((node, weight) -> weights.put(node(node), weight));
        return RebalancePlanner.plan(
                picture,
                new RebalanceRequest(
                        rebalance.measure(), weights, rebalance.thresholdPercent(), rebalance.useEmptyMasters()));
    }

    /** Where nothing moves, what a person may have expected instead. */
    private List<String> balanced(OperationRequest.Rebalance rebalance) {
        List<String> empty = now.masters().stream()
                .filter(master -> master.isUsable() && master.slots().isEmpty())
                .map(ClusterNode::name)
                .toList();
        return empty.isEmpty() || rebalance.useEmptyMasters()
                ? List.of()
                : List.of("The masters with slots are balanced. " + String.join(", ", empty)
                        + (empty.size() == 1
                                ? " has none; --use-empty-masters gives it its share"
                                : " have none; --use-empty-masters gives them their share"));
    }

    private PreviewedPlan create(OperationRequest.Create create) {
        List<EmptyNode> nodes = create.nodes().stream().map(this::newcomer).toList();
        return draft(CreatePlanner.plan(nodes, create.replicas(), create.seed()));
    }

    private Plan add(OperationRequest.AddNode add) {
        now.nodes().stream()
                .filter(node -> look.gateway()
                        .routes()
                        .reachable(node.address())
                        .hostAndPort()
                        .equals(add.node().hostAndPort()))
                .findFirst()
                .ifPresent(member -> {
                    throw new RefusedException(PlanObstacle.ALREADY_MEMBER, member.id());
                });
        EmptyNode newcomer;
        try {
            newcomer = newcomers.ask(now, add.node(), NodeAddress::host);
        } catch (RefusedException refused) {
            if (add.asReplica()
                    && now.has(Capability.BUS)
                    && HOLDS_DATA.contains(refused.reason().what())) {
                return AddNodePlanner.asReplicaAgain(
                        picture,
                        newcomers.askReturning(add.node(), NodeAddress::host),
                        add.master().map(this::node),
                        add.discard());
            }
            throw refused;
        }
        return add.asReplica() || !now.has(Capability.SHARDS)
                ? AddNodePlanner.asReplica(picture, newcomer, add.master().map(this::node))
                : AddNodePlanner.asMaster(
                        picture,
                        newcomer,
                        add.rebalance() ? Optional.of(RebalanceRequest.bySlots()) : Optional.empty());
    }

    private Plan sentinels(OperationRequest.OfSentinels wish) {
        return switch (wish) {
            case OperationRequest.SentinelFailover(var master, var replica) ->
                SentinelPlanner.failOver(picture, name(master), replica.map(this::node));
            case OperationRequest.SentinelReset(var master) -> SentinelPlanner.forgetDead(picture, name(master));
            case OperationRequest.SentinelMonitor(var master, var server, var quorum) ->
                SentinelPlanner.monitor(picture, master, livingMaster(server), quorum);
            case OperationRequest.SentinelRemove(var master) -> SentinelPlanner.remove(picture, name(master));
            case OperationRequest.SentinelSet(var master, var option, var value) ->
                SentinelPlanner.set(picture, master, option, value);
        };
    }

    /** A server that cannot be told goes on as before. */
    private List<String> silentSentinels() {
        return picture.watching().reports().all().stream()
                .filter(sentinel -> !sentinel.answers())
                .map(sentinel -> "Sentinel " + sentinel.address().hostAndPort()
                        + " does not answer and is not changed; repeat this when it is back")
                .toList();
    }

    /** Sentinels would take any address. */
    private NodeAddress livingMaster(NodeAddress server) {
        NodeReply role = look.gateway().watcher().ask(server, NodeCommand.of("INFO", "replication"));
        if (role instanceof NodeReply.Unreachable silent) {
            throw new RefusedException(PlanObstacle.SILENT, server.hostAndPort(), silent.reason());
        }
        InfoReply told = InfoReply.of(role);
        told.text("master_host").ifPresent(host -> {
            String master = host + ":" + told.text("master_port").orElse("");
            throw new RefusedException(PlanObstacle.IS_A_REPLICA, server.hostAndPort(), master);
        });
        return server;
    }

    /** The only master needs not be named. */
    private String name(Optional<String> given) {
        List<String> all = picture.watching().reports().masterNames();
        return given.orElseGet(() -> {
            if (all.size() != 1) {
                throw new RefusedException(
                        PlanObstacle.MASTER_UNNAMED, all.isEmpty() ? "none" : String.join(", ", all));
            }
            return all.get(0);
        });
    }

    private Plan failover(OperationRequest.Failover failover) {
        NodeId named = node(failover.node());
        Optional<NodeId> master = now.node(named).flatMap(ClusterNode::masterId);
        return FailoverPlanner.plan(
                picture, new FailoverRequest(master.orElse(named), master.map(any -> named), failover.takeover()));
    }

    private PreviewedPlan fix(OperationRequest.Fix fix) {
        FixPlan plan = FixPlanner.plan(new FixRequest(survey.observation(), survey.holdings(), fix.options()));
        PlanWords words = PlanWords.ofAddresses(now, Locale.ENGLISH);
        Plan steps = plan.plan();
        for (NodeObservation stranger : look.strangers()) {
            // while others wait for agreement, they would let it join with what it has
            steps = steps.after(AddNodePlanner.asReplicaAgain(
                    picture, newcomers.askReturning(stranger.address(), NodeAddress::host), Optional.empty(), false));
        }
        return new PreviewedPlan(
                steps,
                survey,
                plan.left().stream()
                        .map(left -> words.reason(left)
                                + FixHints.of(left.what())
                                        .map(hint -> " (" + hint + ")")
                                        .orElse(""))
                        .toList());
    }

    private PreviewedPlan restore(OperationRequest.Restore restore) throws IOException {
        BackupScan.Found found = BackupScan.of(restore.folder());
        int databases = ImportPlanner.databases(survey.observation());
        Plan plan = RestorePlanner.plan(picture, found.content(), databases, restore.withoutModules());
        return new PreviewedPlan(
                plan,
                survey,
                found.expired() > 0
                        ? List.of(Counted.of(found.expired(), "key")
                                + " expired since the backup was made. Expired keys are left out")
                        : List.of());
    }

    private PreviewedPlan importing(OperationRequest.Import keys) {
        NodeAddress source = keys.source();
        SortedMap<Integer, Long> filled;
        try {
            filled = OutsideServer.databases(look.gateway().watcher(), source);
        } catch (RefusedException refused) {
            if (refused.reason().what() == PlanObstacle.SILENT) {
                throw refused;
            }
            throw new RefusedException(
                    refused.getMessage() + " A password for it comes from " + RemoteAccess.OTHER_PASSWORD_VARIABLE
                            + ", --from-askpass or --from-pass-file.",
                    refused.reason());
        }
        keys.database().ifPresent(database -> requireDatabase(source, database));
        List<NodeAddress> masters = look.answers().stream()
                .filter(answer -> answer.self().filter(ClusterNode::isMaster).isPresent())
                .map(NodeObservation::address)
                .toList();
        KeyFormats.require(look.gateway().watcher(), source, masters);
        SortedMap<Integer, Integer> databases = ImportPlanner.databases(
                filled.keySet(), keys.database(), ImportPlanner.databases(survey.observation()));
        List<String> notes = filled.entrySet().stream()
                .filter(database -> !databases.containsKey(database.getKey()))
                .map(database -> "Keys of database " + database.getKey() + " (" + database.getValue()
                        + ") stay where they are; --from-db " + database.getKey() + " brings them instead")
                .toList();
        return new PreviewedPlan(
                ImportPlanner.plan(picture, source, databases, keys.copy(), keys.replace()), survey, notes);
    }

    /** Servers that do not tell how many databases they have are trusted. */
    private void requireDatabase(NodeAddress source, int database) {
        NodeReply told = look.gateway().watcher().ask(source, NodeCommand.of("CONFIG", "GET", "databases"));
        told.parameter().filter(number -> database >= number).ifPresent(number -> {
            throw new RefusedException(PlanObstacle.NO_SUCH_DATABASE, source.hostAndPort(), number - 1, database);
        });
    }

    /** Nodes of a cluster to be are compared with nothing else than themselves. */
    private Plan stillEmpty(Plan plan) {
        if (plan.kind() == PlanKind.CREATE) {
            for (PlannedNode node : plan.nodes()) {
                NodeId id = newcomer(look.gateway().routes().reachable(node.address()))
                        .id();
                if (!id.equals(node.id())) {
                    throw new RefusedException(
                            PlanObstacle.ANOTHER_NODE, node.address().hostAndPort());
                }
            }
        }
        return plan;
    }

    private EmptyNode newcomer(NodeAddress reachable) {
        return newcomers.ask(reachable, NodeAddress::host);
    }

    /** Writes a plan to a file. */
    public static void save(Plan plan, Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        Plan.file().write(plan, text);
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** A plan from a file. */
    public static Plan saved(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder, not a plan.");
        }
        try (var reader = Files.newBufferedReader(file)) {
            return Plan.file().read(reader);
        }
    }

    private NodeId node(String text) {
        return named.node(text);
    }
}
