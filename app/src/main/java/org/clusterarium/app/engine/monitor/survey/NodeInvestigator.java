package org.clusterarium.app.engine.monitor.survey;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.ClientConnection;
import org.clusterarium.model.investigate.ClientList;
import org.clusterarium.model.investigate.ClientSample;
import org.clusterarium.model.investigate.ClosedConnections;
import org.clusterarium.model.investigate.CommandStatistics;
import org.clusterarium.model.investigate.ConfigurationComparison;
import org.clusterarium.model.investigate.HotKeySearch;
import org.clusterarium.model.investigate.HotKeys;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.investigate.KeyPositions;
import org.clusterarium.model.investigate.LatencyComparison;
import org.clusterarium.model.investigate.Participation;
import org.clusterarium.model.investigate.SlowCommand;
import org.clusterarium.model.investigate.SlowLog;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;

/** Asks the nodes for slow commands, clients, latency, configuration and hot keys. Blocks. */
public final class NodeInvestigator implements Investigator {
    /** Nodes with more clients are not asked for their client list by default, because a server needs up to 5 µs per client. */
    public static final int MAX_CLIENTS = 1_500;

    private static final NodeCommand SLOW_LOG = NodeCommand.of("SLOWLOG", "GET", "1000");
    private static final NodeCommand THRESHOLD = NodeCommand.of("CONFIG", "GET", "slowlog-log-slower-than");
    private static final NodeCommand CLIENTS = NodeCommand.of("INFO", "clients");
    private static final long BETWEEN_SAMPLES_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Access access;
    private final List<NodeAddress> nodes;
    private final Map<NodeAddress, Participation.Refusal> refusals = new LinkedHashMap<>();
    private final Map<NodeAddress, Long> crowded = new LinkedHashMap<>();
    private int answered;
    private List<NodeAddress> unasked = List.of();

    /**
     * The gateway and logins for asking nodes. This class does not close them.
     *
     * @param secrets give the name of the user
     */
    public record Access(WorkGateway gateway, SecretSupplier secrets) {}

    /** @param nodes the reachable addresses of the nodes */
    public NodeInvestigator(Access access, Collection<NodeAddress> nodes) {
        this.access = access;
        this.nodes = List.copyOf(nodes);
    }

    /** Counts silent members as missing from each result. They are not asked for that, because each question could cost a timeout. */
    public NodeInvestigator missing(Collection<NodeAddress> silent) {
        unasked = silent.stream()
                .filter(one ->
                        nodes.stream().noneMatch(node -> node.hostAndPort().equals(one.hostAndPort())))
                .toList();
        unasked.forEach(node -> refusals.put(node, Participation.Refusal.SILENT));
        return this;
    }

    @Override
    public Participation participation() {
        return new Participation(nodes.size() + unasked.size(), answered, Map.copyOf(refusals), Map.copyOf(crowded));
    }

    @Override
    public SlowLog slowLog() {
        return new SlowLog(merged(List.of(SLOW_LOG), (node, replies) -> SlowCommand.parse(node, replies.getFirst())));
    }

    @Override
    public Map<NodeAddress, Long> slowLogThresholds() {
        Map<NodeAddress, Long> thresholds = new LinkedHashMap<>();
        replies(nodes, List.of(THRESHOLD))
                .forEach((node, replies) -> ConfigurationComparison.parse(replies.getFirst())
                        .values()
                        .forEach(value -> thresholds.put(node, Long.valueOf(value))));
        return thresholds;
    }

    @Override
    public KeyPositions keysOf(SlowLog log) {
        Set<String> commands =
                log.entries().stream().map(SlowCommand::command).collect(Collectors.toCollection(TreeSet::new));
        if (commands.isEmpty()) {
            return KeyPositions.NONE;
        }
        NodeAddress server = log.entries().getFirst().node();
        NodeCommand question = KeyPositions.question(commands);
        NodeReply reply = access.gateway().forPolling().ask(server, question);
        if (!reply.isOk()) {
            recordRefusal(server, question, reply);
        }
        return KeyPositions.parse(reply);
    }

    @Override
    public ClientList clients(boolean includeCrowded) {
        List<NodeAddress> asked = new ArrayList<>(nodes);
        if (!includeCrowded) {
            crowded.putAll(crowdedNodes());
            asked.removeAll(crowded.keySet());
        }
        long began = System.nanoTime();
        Map<NodeAddress, ClientSample> before = samples(asked);
        LockSupport.parkNanos(BETWEEN_SAMPLES_NANOS);
        double seconds = (double) (System.nanoTime() - began) / BETWEEN_SAMPLES_NANOS;
        List<ClientConnection> clients = new ArrayList<>();
        samples(before.keySet())
                .forEach((node, now) -> clients.addAll(now.since(before.getOrDefault(node, now), seconds)));
        return new ClientList(clients);
    }

    /** Nodes with more than {@link #MAX_CLIENTS}, and how many they have. */
    private Map<NodeAddress, Long> crowdedNodes() {
        Map<NodeAddress, Long> crowdedNodes = new LinkedHashMap<>();
        ask(nodes, List.of(CLIENTS)).forEach((node, replies) -> {
            long clients =
                    InfoReply.of(replies.getFirst()).number("connected_clients").orElse(0);
            if (clients > MAX_CLIENTS) {
                crowdedNodes.put(node, clients);
            }
        });
        return crowdedNodes;
    }

    /** The connections of each node that has few enough clients to ask for them. */
    Map<NodeAddress, List<ClientConnection>> connections() {
        List<NodeAddress> asked = new ArrayList<>(nodes);
        asked.removeAll(crowdedNodes().keySet());
        Map<NodeAddress, List<ClientConnection>> connections = new LinkedHashMap<>();
        samples(asked).forEach((node, sample) -> connections.put(node, sample.clients()));
        return connections;
    }

    private Map<NodeAddress, ClientSample> samples(Collection<NodeAddress> asked) {
        Map<NodeAddress, ClientSample> samples = new LinkedHashMap<>();
        ask(asked, ClientSample.QUESTIONS)
                .forEach((node, replies) -> samples.put(node, ClientSample.parse(node, replies)));
        return samples;
    }

    @Override
    public ConfigurationComparison configuration() {
        Map<NodeAddress, Map<String, String>> byNode = new LinkedHashMap<>();
        ask(nodes, List.of(ConfigurationComparison.QUESTION))
                .forEach((node, replies) -> byNode.put(node, ConfigurationComparison.parse(replies.getFirst())));
        return ConfigurationComparison.of(byNode);
    }

    @Override
    public LatencyComparison latency() {
        List<LatencyComparison.Event> events = new ArrayList<>();
        List<CommandStatistics> commands = merged(LatencyComparison.QUESTIONS, (node, replies) -> {
            events.addAll(LatencyComparison.Event.parse(node, replies.get(2)));
            return CommandStatistics.parse(node, replies.get(0), replies.get(1));
        });
        return new LatencyComparison(commands, events);
    }

    @Override
    public ClosedConnections close(Collection<ClientConnection> clients) {
        int closed = 0;
        Map<NodeAddress, String> refused = new LinkedHashMap<>();
        for (ClientConnection client : clients) {
            NodeReply reply = access.gateway()
                    .forSteps()
                    .ask(client.node(), NodeCommand.of("CLIENT", "KILL", "ID", client.text("id")));
            if (reply instanceof NodeReply.Error refusal) {
                refused.put(client.node(), refusal.message());
            }
            closed += reply.equals(new NodeReply.Int(1)) ? 1 : 0;
        }
        return new ClosedConnections(closed, refused);
    }

    @Override
    public HotKeys.Method hotKeyMethod() {
        return new HotKeyFinder(this, access.gateway(), nodes).cheapestMethod();
    }

    @Override
    public HotKeys hotKeys(HotKeySearch search) {
        return new HotKeyFinder(this, access.gateway(), nodes).find(search);
    }

    private <T> List<T> merged(List<NodeCommand> questions, BiFunction<NodeAddress, List<NodeReply>, List<T>> reading) {
        List<T> all = new ArrayList<>();
        ask(nodes, questions).forEach((node, replies) -> all.addAll(reading.apply(node, replies)));
        return all;
    }

    /** Sends the commands to the nodes. Returns the replies of the nodes where at least one command succeeded. */
    Map<NodeAddress, List<NodeReply>> ask(Collection<NodeAddress> asked, List<NodeCommand> questions) {
        return useful(questions, replies(asked, questions));
    }

    /** Records each failed command for {@link #participation}. Returns the replies of the nodes where at least one command succeeded. */
    Map<NodeAddress, List<NodeReply>> useful(List<NodeCommand> questions, Map<NodeAddress, List<NodeReply>> all) {
        Map<NodeAddress, List<NodeReply>> answers = new LinkedHashMap<>();
        all.forEach((node, replies) -> {
            for (int i = 0; i < replies.size(); i++) {
                // Redis 4.0 has no CLIENT ID, and a sample does without it
                boolean isOptional = questions.get(i).equals(ClientSample.QUESTIONS.getFirst())
                        && replies.get(i).complaint().startsWith("ERR Syntax error");
                if (!replies.get(i).isOk() && !isOptional) {
                    recordRefusal(node, questions.get(i), replies.get(i));
                }
            }
            if (replies.size() == questions.size() && replies.stream().anyMatch(NodeReply::isOk)) {
                answers.put(node, replies);
            }
        });
        answered = answers.size();
        return answers;
    }

    Map<NodeAddress, List<NodeReply>> replies(Collection<NodeAddress> asked, List<NodeCommand> questions) {
        return NodeQueries.each(
                Time.REAL, asked, node -> access.gateway().forPolling().sendAll(node, questions));
    }

    private void recordRefusal(NodeAddress node, NodeCommand question, NodeReply reply) {
        Set<String> rights = new TreeSet<>();
        if (reply instanceof NodeReply.Error failure && failure.forbidsCommand()) {
            rights.add(question.aclName());
        }
        String user = access.secrets().secretFor(node).flatMap(NodeSecret::user).orElse("default");
        String unknown = reply.isUnknownCommand() ? question.name() : "";
        refusals.merge(node, new Participation.Refusal(user, rights, reply.complaint(), unknown), (before, now) -> {
            rights.addAll(before.rights());
            return new Participation.Refusal(user, rights, before.reason(), before.unknownCommand());
        });
    }
}
