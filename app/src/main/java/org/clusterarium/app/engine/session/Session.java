package org.clusterarium.app.engine.session;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.HostResolver;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.survey.Inspector;
import org.clusterarium.app.engine.monitor.survey.SentinelSurvey;
import org.clusterarium.app.engine.monitor.survey.Survey;
import org.clusterarium.app.engine.monitor.survey.Survey.MappedSurvey;
import org.clusterarium.app.engine.monitor.survey.Survey.ReaderContext;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.run.StoredFactsReader;
import org.clusterarium.app.engine.operation.run.StoredFactsReader.AbsentReplicas;
import org.clusterarium.app.engine.storage.KnownServers;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.ShortNames;
import org.jspecify.annotations.Nullable;

/**
 * An open connection to a deployment without polling, and what its nodes answered when they were asked last. All methods block.
 *
 * @param gateway sends all commands
 * @param answers of every node that gave one
 * @param troubles of those that did not
 * @param troublesNow the same at any later time, of all servers
 * @param watching the Sentinels, if there are any
 * @param domains the machines and zones that the servers do not report themselves
 */
public record Session(
        ServerGateway gateway,
        SecretSupplier secrets,
        List<NodeObservation> answers,
        List<Trouble> troubles,
        Supplier<List<Trouble>> troublesNow,
        SentinelLookup watching,
        Supplier<FailureDomains> domains)
        implements AutoCloseable {
    /** Nodes need a moment to learn of a change. Only a problem that lasts longer counts. */
    public static final long SETTLING_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The pause between two surveys while waiting for the nodes to settle. */
    public static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Each node's view of the deployment, the most complete one first. If no node answers, the Sentinels' views. */
    public List<NodeView> views() {
        return answers.isEmpty() ? SentinelViews.of(watching.known()) : MemberViews.of(answers);
    }

    /** The reports of the Sentinels that monitor the masters. */
    public SentinelReports sentinels() {
        return watching.watching(answers);
    }

    /** Whether a Sentinel answers at this address, under any of its names. Blocks. */
    public boolean isSentinel(NodeAddress address) {
        return !sentinels().isEmpty()
                && gateway.forPolling().ask(address, NodeCommand.of("SENTINEL", "MASTERS")) instanceof NodeReply.Array;
    }

    /** Asks the same nodes and Sentinels once more. */
    public Session refresh() {
        if (!watching.known().isEmpty()) {
            watching.refresh();
        }
        return with(List.of());
    }

    /** Asks those nodes once more that have answered. Unlike {@link #refresh}, it does not wait for a silent node again. */
    public Session refreshAnswering() {
        List<NodeObservation> observations = new Survey(gateway.forPolling(), gateway.routes(), Time.REAL)
                .without(troubles.stream()
                        .map(Trouble::node)
                        .filter(node -> !addresses().contains(node))
                        .toList())
                .of(addresses(), watching.known());
        return new Session(gateway, secrets, observations, troubles, troublesNow, watching, domains);
    }

    /** Asks the known nodes again, and also these further nodes. */
    public Session with(List<NodeAddress> more) {
        return of(Stream.of(
                        answers.stream().map(NodeObservation::address),
                        more.stream(),
                        // servers that gave no answer get another chance
                        troubles.stream().map(Trouble::node))
                .flatMap(one -> one)
                .distinct()
                .toList());
    }

    /** Surveys another server, and the nodes that it knows. */
    public Session at(NodeAddress server) {
        return of(List.of(server));
    }

    /** Surveys these nodes, and records errors for those that no longer answer. */
    private Session of(List<NodeAddress> nodes) {
        List<NodeObservation> observations =
                new Survey(gateway.forPolling(), gateway.routes(), Time.REAL).of(nodes, watching.known());
        MappedSurvey survey = new MappedSurvey(observations, gateway.routes(), AddressMap.EMPTY);
        return new Session(
                gateway,
                secrets,
                observations,
                survey.missed(troublesNow.get(), nodes),
                troublesNow,
                watching,
                domains);
    }

    /** Nodes that answered, but belong to another cluster, or to none. */
    public List<NodeObservation> strangers() {
        return MemberViews.foreignAnswers(answers);
    }

    /** @throws RefusedException if the seeds lead to several clusters, naming a node of each; one cluster would otherwise be silently ignored */
    public void requireOneCluster() {
        List<NodeObservation> others = strangers();
        if (!others.isEmpty()) {
            String ours = answers.stream()
                    .filter(answer -> !others.contains(answer))
                    .findFirst()
                    .map(answer -> answer.address().hostAndPort())
                    .orElse("");
            throw new RefusedException(
                    PlanObstacle.SEVERAL_CLUSTERS,
                    ours + ", " + others.get(0).address().hostAndPort());
        }
    }

    /** Asks the same nodes for their configuration, and for what their slots hold. */
    public ClusterSurvey survey(Set<Measure> measures) {

        if (answers.isEmpty() && !views().isEmpty()) {
            return new ClusterSurvey(
                            Time.REAL.nowMicros(),
                            ClusterObservation.of(views()),
                            ClusterPicture.of(MergedView.of(views())),
                            SlotHoldings.NONE,
                            troubles)
                    .with(sentinels());
        }
        return new Inspector(gateway.forPolling(), gateway.routes(), Time.REAL)
                .watchedBy(sentinels())
                .of(answers, domains.get(), measures);
    }

    /** The machine and the zone of each server and Sentinel. */
    public FailureDomains completeDomains() {
        return new HostResolver(Time.REAL)
                .complete(domains.get(), topology(), sentinels(), NodeObservation.zones(answers));
    }

    /** The views of all nodes, merged. */
    public ClusterTopology topology() {
        return domains.get().named(MergedView.of(views()));
    }

    /** The addresses of the nodes that answered. */
    public List<NodeAddress> addresses() {
        return answers.stream().map(NodeObservation::address).toList();
    }

    public NodeReply ask(NodeAddress node, String name, String... arguments) {
        return gateway.forPolling().ask(node, NodeCommand.of(name, arguments));
    }

    public StoredFactsReader storedFacts(KnownServers known) {
        return new StoredFactsReader(gateway.forPolling(), gateway.routes(), secrets, known, Time.REAL);
    }

    /** Looks for the servers that an earlier survey has seen with these, and that none lists now. Finds none in a cluster. Blocks. */
    public AbsentReplicas absentReplicas(KnownServers known) {
        if (answers.stream().anyMatch(answer -> answer.shape().has(Capability.BUS))) {
            return AbsentReplicas.NONE;
        }
        long masters = answers.stream().filter(answer -> answer.info().master()).count();
        return storedFacts(known)
                .absentReplicas(addresses(), masters, !sentinels().isEmpty());
    }

    /** This session with those of the absent servers that answer. */
    public Session with(AbsentReplicas absent) {
        return absent.cutOff().isEmpty() ? this : with(absent.cutOff());
    }

    /** @param folder for copies of data */
    public OperationContext context(Path folder) {
        return new OperationContext(gateway.forSteps(), secrets, gateway, folder);
    }

    /** The text with addresses in the place of node ids. */
    public String withAddresses(String text) {
        return answers.isEmpty() ? text : new PlainNames(topology(), List.of()).in(text);
    }

    /**
     * Finds the node that the user names by its short name, the beginning of its id, or an address. If no node announces this address, the server there is asked for its id.
     *
     * @throws RefusedException unless exactly one node is meant
     */
    public NodeId node(String text, ClusterTopology now) {
        if (SeedText.hasPassword(text)) {
            throw new RefusedException(PlanObstacle.NAME_WITH_PASSWORD);
        }
        AddressMap routes = gateway.routes();
        String place = address(text).map(NodeAddress::hostAndPort).orElse("");
        ShortNames names = ShortNames.of(now);
        List<NodeId> found = now.nodes().stream()
                .filter(node -> names.of(node.id()).equals(text)
                        || !text.isEmpty() && node.hostname().equals(text)
                        || node.address().hostAndPort().equals(place)
                        || routes.reachable(node.id(), node.address())
                                .hostAndPort()
                                .equals(place)
                        || node.namedAddress()
                                .filter(named -> named.hostAndPort().equals(place))
                                .isPresent()
                        || !text.isEmpty() && node.id().value().startsWith(text))
                .map(ClusterNode::id)
                .toList();
        if (found.size() > 1) {
            throw new RefusedException(PlanObstacle.NAME_AMBIGUOUS, text);
        }
        return found.stream()
                .findFirst()
                .or(() -> idAt(text).filter(id -> now.node(id).isPresent()))
                .orElseThrow(() -> new RefusedException(
                        isLostServer(place, now) ? PlanObstacle.NAME_SILENT : PlanObstacle.NAME_UNKNOWN, text));
    }

    /** Outside a cluster, a master forgets a dead replica at once. Only Sentinels remember it. */
    private boolean isLostServer(String hostAndPort, ClusterTopology now) {
        return !now.has(Capability.BUS)
                && troublesNow.get().stream()
                        .anyMatch(trouble -> trouble.node().hostAndPort().equals(hostAndPort));
    }

    /** Parses an address; empty if the text is no address with a port. */
    private static Optional<NodeAddress> address(String text) {
        try {
            return !SeedText.hasColon(text)
                    ? Optional.empty()
                    : SeedText.parse(text).seeds().stream().findFirst();
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

    private Optional<NodeId> idAt(String text) {
        NodeReader reader = new NodeReader(
                gateway.forPolling(), Time.REAL::nowMicros, new ReaderContext(gateway.routes()::announced));
        return address(text)
                .flatMap(address -> reader.read(address, Optional.empty())
                        .toCompletableFuture()
                        .join())
                .flatMap(this::idOf);
    }

    /** The node id of an observed server. Outside a cluster servers have no id, so they are matched by run id. */
    private Optional<NodeId> idOf(NodeObservation there) {
        return there.shape().has(Capability.BUS)
                ? there.id()
                : answers.stream()
                        .filter(answer ->
                                !answer.runId().isEmpty() && answer.runId().equals(there.runId()))
                        .findFirst()
                        .flatMap(NodeObservation::id);
    }

    /** Closes all connections, also those of the sessions that were derived from this one. */
    @Override
    public void close() {
        gateway.close();
    }

    /** The Sentinels of a deployment, which are asked only if needed. Blocks. */
    public static final class SentinelLookup {
        private final ServerGateway gateway;
        private final Optional<NodeSecret> login;
        private final List<NodeAddress> seeds;
        private SentinelReports reports = SentinelReports.EMPTY;
        private @Nullable SentinelSurvey survey;
        private boolean hasSearched;

        /** @param login of the Sentinels, if they have one of their own */
        SentinelLookup(ServerGateway gateway, Optional<NodeSecret> login, List<NodeAddress> seeds) {
            this.gateway = gateway;
            this.login = login;
            this.seeds = seeds;
        }

        private SentinelSurvey survey() {
            if (survey == null) {
                survey = new SentinelSurvey(gateway, gateway::routes, login, Time.REAL);
            }
            return survey;
        }

        /** The latest reports, without asking again. */
        SentinelReports known() {
            return reports;
        }

        /** Queries the seeds as Sentinels; empty if none of them is one. */
        public SentinelReports ofSeeds() {
            reports = survey().of(seeds, reports);
            return reports;
        }

        /** Finds the Sentinels that monitor these servers, on the first call only. Skipped for cluster nodes. */
        SentinelReports watching(List<NodeObservation> servers) {
            boolean mayHaveSentinels =
                    servers.stream().noneMatch(answer -> answer.shape().has(Capability.BUS));
            if (!hasSearched && mayHaveSentinels) {
                hasSearched = true;
                List<NodeAddress> addresses =
                        servers.stream().map(NodeObservation::address).toList();
                if (reports.isEmpty()) {
                    reports = survey().around(addresses, reports);
                } else {
                    List<NodeAddress> more = survey().unlisted(addresses, reports);
                    reports = more.isEmpty() ? reports : survey().of(more, reports);
                }
            }
            return reports;
        }

        /** Queries the known Sentinels again. */
        SentinelReports refresh() {
            reports = survey().of(List.of(), reports);
            return reports;
        }
    }
}
