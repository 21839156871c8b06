package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.HostResolver;
import org.clusterarium.app.engine.monitor.survey.NodeQueries.RequestPace;
import org.clusterarium.app.engine.monitor.survey.SlotMeasurement.Figures;
import org.clusterarium.app.engine.monitor.survey.SlotMeasurement.TrafficSample;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.check.ReplicaSettingCheck;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.UserLogins;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClientEndpoint;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.OldNames;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.kubernetes.PodMap;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;

/** Adds to a {@link Survey} what checks and plans need: the configuration of the nodes, and what their slots hold. Blocks, and asks all nodes in parallel. */
public final class Inspector {
    private final ClusterGateway gateway;
    private final AddressMap routes;
    private final Time time;
    private final NodeTroubles troubles;
    private final NodeQueries queries;
    private final AtomicInteger nodesDone = new AtomicInteger();
    private final AtomicLong queryCount = new AtomicLong();
    private SentinelReports sentinels = SentinelReports.EMPTY;
    private SurveyProgress progress = SurveyProgress.NONE;
    private volatile int nodes;
    private Map<NodeId, String> polledZones = Map.of();
    private ClusterTopology polled = ClusterTopology.EMPTY;
    private Optional<ReadOnlyPeriods> readOnly = Optional.empty();

    /**
     * @param gateway a gateway that takes reachable addresses; this class does not close it
     */
    public Inspector(ClusterGateway gateway, AddressMap routes, Time time) {
        this.gateway = gateway;
        this.routes = routes;
        this.time = time;
        this.troubles = new NodeTroubles(time::nowMicros);
        this.queries = new NodeQueries(gateway, time, troubles, RequestPace.FREE, this::reportQueries);
    }

    /** Adds the reports of the Sentinels that monitor the masters. */
    public Inspector watchedBy(SentinelReports reports) {
        sentinels = reports;
        return this;
    }

    /** Adds what the polls of a session know about the roles and zones of servers that no longer answer. */
    public Inspector recalling(ClusterTopology known, Map<NodeId, String> zones) {
        polled = known;
        polledZones = zones;
        return this;
    }

    /** Adds what earlier surveys have seen of a migration. A single survey counts all recent refusals of writes, also those of the switch. */
    public Inspector recalling(ReadOnlyPeriods known) {
        readOnly = Optional.of(known);
        return this;
    }

    /** Sets a listener for the progress. The survey ends with a {@link CancellationException} when the listener no longer wants its result. */
    public Inspector withProgress(SurveyProgress follower) {
        progress = follower;
        return this;
    }

    private void reportQueries(int count) {
        if (!progress.isWanted()) {
            throw new CancellationException("The survey was cancelled");
        }
        progress.reached(new SurveyProgress.Counts(nodesDone.get(), nodes, queryCount.addAndGet(count)));
    }

    /**
     * Surveys all nodes that can be found from the seeds.
     *
     * @param seeds reachable addresses
     * @param given the machines and zones that the servers do not report themselves
     * @param measures what to measure per slot
     * @throws IllegalStateException if no node answers
     */
    public ClusterSurvey at(List<NodeAddress> seeds, FailureDomains given, Set<Measure> measures) {
        return of(new Survey(queries, routes, time).recalling(polled).of(seeds, sentinels), given, measures);
    }

    /** Surveys nodes that have just been found. */
    public ClusterSurvey of(List<NodeObservation> answers, FailureDomains given, Set<Measure> measures) {
        List<NodeView> views = MemberViews.of(answers);
        if (views.isEmpty()) {
            boolean isLockedOut =
                    troubles.now().stream().anyMatch(trouble -> trouble.kind().isLoginFailure());
            throw new RefusedException(isLockedOut ? PlanObstacle.NO_LOGIN : PlanObstacle.NO_NODE_ANSWERS);
        }
        ClusterTopology merged = MergedView.of(views);
        SlotSet inQuestion = merged.has(Capability.SLOTS)
                ? SlotHoldings.slotsInQuestion(views).plus(disputed(views, merged))
                : SlotSet.EMPTY;
        // a node that was removed from its cluster can still answer, but its settings and keys no longer count
        List<NodeObservation> members = answers.stream()
                .filter(answer -> !merged.has(Capability.BUS)
                        || merged.isUnformed()
                        || answer.id().flatMap(merged::node).isPresent())
                .toList();
        nodes = members.size();
        ClientEndpoints endpoints = new ClientEndpoints(gateway, members);
        List<Details> details = details(members, answer -> {
            Details reported = inspectNode(answer, merged, inQuestion, measures, endpoints);
            progress.reached(new SurveyProgress.Counts(nodesDone.incrementAndGet(), nodes, queryCount.get()));
            return reported;
        });
        Map<NodeId, ServerState> facts = new TreeMap<>();
        Map<NodeId, Long> epochs = new TreeMap<>();
        Map<NodeId, Map<String, String>> configuration = new TreeMap<>();
        Map<Integer, Map<NodeId, Long>> holdings = new TreeMap<>();
        Set<NodeId> silent = new TreeSet<>();
        for (Details one : details) {
            facts.put(one.node(), one.facts());
            epochs.put(one.node(), one.currentEpoch());
            configuration.put(one.node(), one.configuration());
            one.held()
                    .ifPresentOrElse(
                            held -> held.forEach(
                                    (slot, keys) -> holdings.computeIfAbsent(slot, unseen -> new TreeMap<>())
                                            .put(one.node(), keys)),
                            () -> silent.add(one.node()));
        }
        Map<NodeId, String> zones = new TreeMap<>(polledZones);
        zones.keySet().removeAll(facts.keySet());
        zones.putAll(NodeObservation.zones(answers));
        FailureDomains domains = new HostResolver(time).complete(given, merged, sentinels, zones);
        SlotHoldings counted = new SlotHoldings(holdings, silent);
        return new ClusterSurvey(
                        time.nowMicros(),
                        new ClusterObservation(views, domains, facts, epochs, configuration),
                        new ClusterPicture(given.named(merged), domains, facts, figures(merged, details))
                                .with(pods(merged)),
                        counted.withCopies(new CopiedSlots(queries, answers, counted).find()),
                        troublesOfMembers(answers, merged))
                .with(sentinels.isEmpty() ? sentinels : sentinels.with(promotionChecks(answers, facts)));
    }

    private PodMap pods(ClusterTopology merged) {
        Stream<NodeAddress> addresses = Stream.concat(
                merged.nodes().stream().map(ClusterNode::address),
                sentinels.all().stream().map(SentinelReports.SentinelReport::address));
        return gateway.podAccess().map(access -> PodMap.of(access, addresses)).orElse(PodMap.NONE);
    }

    /** Returns the connection errors, without those of replicas that only their master can reach. These are not dead: see {@link org.clusterarium.model.observe.ProviderReplicas}. */
    private List<Trouble> troublesOfMembers(List<NodeObservation> answers, ClusterTopology merged) {
        if (merged.has(Capability.BUS)) {
            return troubles.now();
        }
        Set<String> leftOut = answers.stream()
                .flatMap(answer -> answer.info().replicas().stream())
                .filter(replica -> merged.node(AddressId.of(replica)).isEmpty())
                .map(replica -> routes.reachable(replica).hostAndPort())
                .collect(Collectors.toSet());
        return troubles.now().stream()
                .filter(trouble -> !leftOut.contains(trouble.node().hostAndPort()))
                .toList();
    }

    /** Checks whether the servers would accept the Sentinels' commands, and which replicas hold no data. */
    private Map<NodeId, PromotionCheck> promotionChecks(List<NodeObservation> answers, Map<NodeId, ServerState> facts) {
        Map<NodeAddress, PromotionCheck> asked = SentinelTrials.ask(
                gateway, time, answers.stream().map(NodeObservation::address).toList());
        Map<NodeId, PromotionCheck> trials = new TreeMap<>();
        for (NodeObservation answer : answers) {
            NodeInfo info = answer.info();
            ServerState master = facts.getOrDefault(AddressId.of(info.masterAddress()), ServerState.UNKNOWN);
            boolean isEmpty = !info.master() && !info.masterLinkUp() && info.keys() == 0 && master.keys() > 0;
            PromotionCheck trial = asked.getOrDefault(answer.address(), PromotionCheck.UNANSWERED);
            answer.id()
                    .ifPresent(id -> trials.put(
                            id,
                            new PromotionCheck(
                                    trial.user(), trial.denied(), trial.missing(), isEmpty, trial.hidesRights())));
        }
        return trials;
    }

    /**
     * What one node reported in addition to its view.
     *
     * @param held key counts of the slots in question, and of other slots if the node has keys outside its own; empty if it does not report them
     */
    private record Details(
            NodeId node,
            ServerState facts,
            long currentEpoch,
            Map<String, String> configuration,
            Figures figures,
            Optional<Map<Integer, Long>> held) {}

    private List<Details> details(List<NodeObservation> answers, Function<NodeObservation, Details> inspectNode) {
        List<CompletableFuture<Details>> underWay = answers.stream()
                .filter(answer -> answer.id().isPresent())
                .map(answer -> time.supply("inspector", () -> inspectNode.apply(answer)))
                .toList();
        // also after a failure, no question may follow the end of the survey
        time.await(CompletableFuture.allOf(underWay.toArray(CompletableFuture[]::new))
                .exceptionally(failed -> null));
        try {
            return underWay.stream().map(time::await).toList();
        } catch (CompletionException failed) {
            throw Failures.cause(failed) instanceof RefusedException refused ? refused : failed;
        }
    }

    private Details inspectNode(
            NodeObservation answer,
            ClusterTopology merged,
            SlotSet inQuestion,
            Set<Measure> measures,
            ClientEndpoints endpoints) {
        NodeId id = answer.id().orElseThrow();
        Map<String, String> configuration = configuration(answer);
        SlotSet owned = merged.slotsOf(id);

        boolean isMaster = answer.self().filter(ClusterNode::isMaster).isPresent();
        boolean isEmpty = answer.info().keys() == 0 && !answer.info().version().isEmpty();
        Figures figures = owned.isEmpty() || measures.isEmpty()
                ? Figures.NONE
                : new SlotMeasurement(queries, answer.address(), owned).take(measures, TrafficSample.in(time));
        boolean hasStrays =
                merged.has(Capability.SLOTS) && measures.contains(Measure.KEYS) && hasStrayKeys(answer, owned, figures);
        SlotSet toCount = hasStrays ? SlotSet.ALL.minus(owned).plus(inQuestion) : inQuestion;
        boolean mayHoldKeys = isMaster && !isEmpty && !toCount.isEmpty();
        boolean isCountDenied = isMaster
                && !isEmpty
                && !owned.isEmpty()
                && measures.contains(Measure.KEYS)
                && figures.keys().isEmpty();

        ServerState facts = facts(answer, merged, configuration, endpoints.of(answer));
        // an empty Optional means "unknown", and an empty map "no keys"
        Optional<Map<Integer, Long>> held = Optional.empty();
        if (!isCountDenied) {
            held = mayHoldKeys
                    ? new SlotMeasurement(queries, answer.address(), owned).count(toCount)
                    : Optional.of(Map.of());
        }
        return new Details(id, facts, answer.cluster().currentEpoch(), configuration, figures, held);
    }

    private ServerState facts(
            NodeObservation answer,
            ClusterTopology merged,
            Map<String, String> configuration,
            Optional<ClientEndpoint> endpoint) {
        ClusterNode self = answer.self().orElseThrow();
        NodeAddress node = answer.address();
        boolean replicasHoldSlotsOpen = merged.replicasOf(self.id()).stream()
                .anyMatch(replica -> !replica.openSlots().isEmpty());
        Optional<ReportedVersion> ofClusterMaster = ReportedVersion.named(
                        answer.info().version())
                .filter(any -> self.isMaster() && merged.has(Capability.SLOTS));
        long maxMemoryBytes = number(configuration.getOrDefault("maxmemory", ""));
        boolean sharesOpenSlots = replicasHoldSlotsOpen && MasterProbes.sharesOpenSlots(queries, node);
        Set<WriteObstacle> obstacles = new HashSet<>(
                self.isMaster()
                        ? MasterProbes.obstacles(queries, answer)
                        : answer.info().obstacles());
        // the server logs each refusal, so only a user that could list the users reads their rules
        if (configuration.containsKey(ConfigurationCheck.USERS)) {
            new AclProbes(queries, time, node).forbiddenToAll().ifPresent(obstacles::addAll);
        }
        // two known defects of certain versions
        long hiddenKeys = ofClusterMaster
                .map(version -> MasterProbes.hiddenKeys(queries, time, node, self, version))
                .orElse(0L);
        Optional<ServerState.RepeatedImport> repeatedImport =
                ofClusterMaster.flatMap(version -> MasterProbes.repeatedImport(queries, node, version));
        ServerState.ConfigAccess config = configuration.isEmpty()
                ? ServerState.ConfigAccess.of(queries.ask(node, ServerState.ConfigAccess.question()))
                : ServerState.ConfigAccess.NOT_FORBIDDEN;
        return answer.facts()
                .with(new ServerState.Probes(
                        maxMemoryBytes,
                        sharesOpenSlots,
                        obstacles,
                        WriteCheck.wantedReplicas(configuration),
                        hiddenKeys,
                        repeatedImport,
                        config,
                        UserLogins.of(configuration),
                        ReplicaLogin.of(configuration),
                        endpoint,
                        ClusterSettings.of(configuration),
                        gateway.certificate(node, false)));
    }

    /** Whether a node has keys that are in none of its slots. */
    private static boolean hasStrayKeys(NodeObservation answer, SlotSet owned, Figures figures) {
        long counted = figures.keys().orElse(Map.of()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        boolean isCounted = owned.isEmpty() || figures.keys().isPresent();
        return isCounted && answer.info().keys() > counted;
    }

    /**
     * Reads the settings that checks compare. Three kinds of facts about ACL users are added as if they were settings. They are whether a migration has made
     * the server read-only, the names of the users that can log in, and the login of replicas.
     */
    private Map<String, String> configuration(NodeObservation server) {
        NodeAddress node = server.address();
        Map<String, String> configuration = new LinkedHashMap<>();
        for (NodeReply reply : configGet(server)) {
            if (reply.items().size() % 2 == 0) {
                reply.fields().forEach((name, value) -> value.name().ifPresent(text -> configuration.put(name, text)));
            }
        }
        // only if CONFIG GET worked: ACL USERS needs the same rights, and each refusal goes into the server's ACL LOG
        if (!configuration.isEmpty()) {
            List<String> all = queries.ask(node, List.of(NodeCommand.of("ACL", "USERS"))).stream()
                    .flatMap(reply -> reply.items().stream())
                    .flatMap(user -> user.name().stream())
                    .toList();
            List<NodeReply> logins = queries.ask(node, ReplicaLogin.COMMANDS);
            if (all.stream().anyMatch(user -> MigrationUsers.originalOf(user).isPresent())
                    && (logins.isEmpty() || !AclProbes.areRightsRestored(logins.getLast()))) {
                configuration.put(WriteCheck.READ_ONLY_AND_WRITTEN, Boolean.toString(isStillWritten(node)));
            } else if (!all.isEmpty()) {
                readOnly.ifPresent(known -> known.noteWritable(node));
            }

            Set<String> unusable = logins.isEmpty() ? Set.of() : AclProbes.unusableUsers(logins.getLast());
            String users = all.stream()
                    .filter(user -> !unusable.contains(user))
                    // a migration creates its users again after a failover
                    .filter(user -> !MigrationUsers.contains(user))
                    .collect(Collectors.joining(" "));
            if (!users.isEmpty()) {
                configuration.put(ConfigurationCheck.USERS, users);
            }
            configuration.putAll(ReplicaLogin.settings(logins));
        }
        return configuration;
    }

    private boolean isStillWritten(NodeAddress server) {
        Duration within = readOnly.map(known -> known.noteReadOnly(server, time.nowMicros()))
                .orElse(ReadOnlyPeriods.STILL_WRITTEN);
        return new AclProbes(queries, time, server).hasDeniedWrites(within);
    }

    /** Reads the configuration parameters. Servers before 7.0 accept only one per CONFIG GET, as do some that merely report a newer version. */
    private List<NodeReply> configGet(NodeObservation server) {
        List<String> parameters = Stream.concat(
                        ConfigurationCheck.polledParameters().stream(), ReplicaSettingCheck.PARAMETERS.stream())
                .toList();
        if (Abilities.ofRelease(server.info().version()).has(Ability.SEVERAL_PARAMETERS)) {
            String[] words = Stream.of(List.of("GET"), parameters, ClusterSettings.PARAMETERS)
                    .flatMap(List::stream)
                    .toArray(String[]::new);
            List<NodeReply> replies = queries.ask(server.address(), List.of(NodeCommand.of("CONFIG", words)));
            if (replies.stream()
                    .noneMatch(reply -> reply instanceof NodeReply.Error error && !error.forbidsCommand())) {
                return replies;
            }
        }
        List<NodeCommand> questions = parameters.stream()
                .map(parameter -> NodeCommand.of("CONFIG", "GET", parameter))
                .toList();
        List<NodeReply> replies = queries.ask(server.address(), questions);
        return IntStream.range(0, replies.size())
                .mapToObj(i -> OldNames.mayHelp(questions.get(i), replies.get(i))
                        ? byOldName(server.address(), questions.get(i))
                        : replies.get(i))
                .toList();
    }

    /** Repeats a CONFIG GET with the parameter's name in Redis 4.0. The reply has the current name, which the checks know. */
    private NodeReply byOldName(NodeAddress server, NodeCommand question) {
        List<NodeReply> pair = queries.ask(server, OldNames.of(question)).items();
        return new NodeReply.Array(
                pair.size() == 2 ? List.of(NodeReply.Text.of(question.text(2)), pair.getLast()) : List.of());
    }

    private static long number(String text) {
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    /** Returns the slots that some view assigns to a node which does not claim them itself. */
    private static SlotSet disputed(List<NodeView> views, ClusterTopology merged) {
        Map<NodeId, ClusterNode> known = merged.byId();
        SlotSet disputed = SlotSet.EMPTY;
        for (NodeView view : views) {
            for (ClusterNode node : view.topology().nodes()) {
                ClusterNode itself = known.get(node.id());
                if (itself != null && !node.slots().equals(itself.slots())) {
                    disputed = disputed.plus(node.slots().minus(itself.slots()));
                }
            }
        }
        return disputed;
    }

    private static SlotFigures figures(ClusterTopology merged, List<Details> details) {
        List<Figures> ofOwners = new ArrayList<>();
        for (ClusterNode node : merged.masters()) {
            if (!node.slots().isEmpty()) {
                ofOwners.add(details.stream()
                        .filter(one -> one.node().equals(node.id()))
                        .map(Details::figures)
                        .findFirst()
                        .orElse(Figures.NONE));
            }
        }
        return new SlotFigures(
                load(ofOwners, Figures::keys), load(ofOwners, Figures::bytes), load(ofOwners, Figures::traffic));
    }

    /** Combines one figure of all slot owners. Returns empty unless every owner reported it: a node that seems empty would get more than it has room for. */
    private static Optional<SlotLoad> load(List<Figures> all, Function<Figures, Optional<Map<Integer, Long>>> which) {
        long[] perSlot = new long[HashSlot.COUNT];
        for (Figures one : all) {
            Optional<Map<Integer, Long>> reported = which.apply(one);
            if (reported.isEmpty()) {
                return Optional.empty();
            }
            reported.get().forEach((slot, value) -> perSlot[slot] = Math.min(value, SlotLoad.MAX_PER_SLOT));
        }
        return all.isEmpty() ? Optional.empty() : Optional.of(SlotLoad.of(perSlot));
    }
}
