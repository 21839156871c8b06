package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.node.SentinelNode;
import org.clusterarium.embeddednode.protocol.bus.BusContents;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.news.News;
import org.clusterarium.model.news.NewsHistory;
import org.clusterarium.model.news.NewsSpread;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Carrier;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.SimulationObserver;
import org.clusterarium.simulator.lab.LabOptions;

/** One seeded run with random joins, moves and faults, in which each arrow and each counter of news is compared with the nodes' own tables. */
final class NewsRun implements SimulationObserver {
    private static final long SECOND = 1_000_000;

    /** The kinds of the arrows that were checked. */
    final Set<String> checked = new TreeSet<>();

    private final Random random;
    private final boolean hasSentinels;
    private final VirtualLab lab;
    private final NewsHistory history;
    private final List<BeliefChanged> carried = new ArrayList<>();
    private final Set<BeliefChanged> proven = new HashSet<>();
    private final Set<List<NodeId>> meets = new HashSet<>();
    private Input input;
    private NodeTables before;

    NewsRun(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        hasSentinels = seed % 4 == 0;
        LabOptions shape = new LabOptions(
                3,
                hasSentinels ? 1 : 3,
                hasSentinels ? 2 : 1,
                7000,
                1_000,
                ServerVersion.values()[(int) (seed % ServerVersion.values().length)].label(),
                hasSentinels ? 3 : 0);
        lab = VirtualLab.form(new VirtualLab.Options("news", shape, seed));
        lab.setProbePaused(true);
        history = new NewsHistory(lab.timeline());
        lab.simulation().observe(this);
    }

    void play() {
        for (int move = 0; move < 3; move++) {
            String host = "host0" + (1 + random.nextInt(3));
            switch (random.nextInt(5)) {
                case 0 -> join(host);
                case 1 -> change();
                case 2 -> fail(new Fault.KillHost(host));
                case 3 -> fail(new Fault.PauseHost(host));
                default -> fail(new Fault.Partition(List.of(host)));
            }
            watch(2 * SECOND);
        }
    }

    private void fail(Fault fault) {
        lab.inject(fault);
        watch(SECOND + random.nextLong(3 * SECOND));
        lab.inject(new Fault.HealAll());
    }

    private void join(String host) {
        NodeAddress master = lab.latest().topology().masters().getFirst().address();
        CompletableFuture<NodeAddress> started =
                (hasSentinels ? lab.startSentinel(host) : lab.startNode(host)).toCompletableFuture();
        lab.runUntil(any -> started.isDone(), SECOND);
        NodeAddress added = started.join();
        String port = Integer.toString(master.port());
        lab.gateway()
                .send(
                        added,
                        hasSentinels
                                ? NodeCommand.of("SENTINEL", "MONITOR", "mymaster", master.host(), port, "2")
                                : NodeCommand.of("CLUSTER", "MEET", master.host(), port));
    }

    /** Moves a slot as far as its target is concerned, or lets a Sentinel forget the others. */
    private void change() {
        List<ClusterNode> owners = lab.latest().topology().owners();
        if (hasSentinels) {
            lab.gateway()
                    .send(
                            lab.latest().sentinels().all().getFirst().address(),
                            NodeCommand.of("SENTINEL", "RESET", "*"));
            return;
        }
        ClusterNode source = owners.get(0);
        ClusterNode target = owners.get(1);
        String slot = Integer.toString(source.slots().lowest());
        lab.gateway()
                .send(
                        target.address(),
                        NodeCommand.of(
                                "CLUSTER",
                                "SETSLOT",
                                slot,
                                "IMPORTING",
                                source.id().value()));
        lab.gateway()
                .send(
                        target.address(),
                        NodeCommand.of(
                                "CLUSTER", "SETSLOT", slot, "NODE", target.id().value()));
    }

    private void watch(long micros) {
        for (long end = lab.nowMicros() + micros; lab.nowMicros() < end; ) {
            lab.runFor(1 + random.nextLong(SECOND / 2));
            checkCounters();
        }
    }

    private void checkCounters() {
        Map<NodeId, NodeTables> tables = new HashMap<>();
        for (SimulatedNode node : lab.simulation().nodes()) {
            if (node.state() == ProcessState.RUNNING && isObserver(node)) {
                NodeTables own = new NodeTables(lab, node, hasSentinels);
                tables.put(own.id(), own);
            }
        }
        long now = lab.nowMicros();
        for (News news : history.until(now)) {
            NewsSpread spread = history.spread(news, now);
            assertThat(tables.keySet()).containsAll(spread.audience());
            assertThat(spread.knowing())
                    .as("those who know %s at %d", news, now)
                    .isEqualTo(spread.audience().stream()
                            .filter(node -> tables.get(node).have(news.kind(), news.subject(), news.slots()))
                            .toList());
            assertThat(proven).containsAll(spread.arrows());
            spread.arrows().forEach(arrow -> checked.add((hasSentinels ? "Sentinels: " : "") + news.kind()));
        }
    }

    private boolean isObserver(SimulatedNode node) {
        return !hasSentinels
                || node.core().filter(SentinelNode.class::isInstance).isPresent();
    }

    @Override
    public void input(long nowMicros, SimulatedNode node, Input received) {
        input = received;
        boolean mayBringNews = hasSentinels
                ? bytes().contains("mymaster,") || bytes().contains("role:")
                : received instanceof Input.BusReceived;
        before = mayBringNews && isObserver(node) ? new NodeTables(lab, node, hasSentinels) : null;
        if (received instanceof Input.BusReceived(long link, BusMessage.Meet meet)) {
            meets.add(List.of(meet.header().sender(), node.id().orElseThrow()));
        }
    }

    private String bytes() {
        return switch (input) {
            case Input.PeerLinkReceived received -> new String(received.bytes(), StandardCharsets.ISO_8859_1);
            case Input.ClientCommands commands ->
                commands.commands().stream()
                        .flatMap(Stream::of)
                        .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                        .collect(Collectors.joining(" "));
            default -> "";
        };
    }

    @Override
    public void effect(long nowMicros, SimulatedNode node, Effect effect) {
        if (effect instanceof Effect.Trace(BeliefChanged change)
                && change.carrier().isPresent()) {
            carried.add(change);
        }
    }

    @Override
    public void stepped(long nowMicros, SimulatedNode node) {
        if (carried.isEmpty()) {
            return;
        }
        NodeTables after = new NodeTables(lab, node, hasSentinels);
        for (BeliefChanged change : carried) {
            assertThat(hasArrived(change))
                    .as("%s has come with %s", change, input)
                    .isTrue();
            boolean hasNewReport = change.kind() == NewsKind.SUSPICION
                    && after.reportsAbout(change.subject()) > before.reportsAbout(change.subject());
            assertThat(after.have(change.kind(), change.subject(), change.slots()))
                    .as("%s is in the table", change)
                    .isTrue();
            assertThat(hasNewReport || !before.have(change.kind(), change.subject(), change.slots()))
                    .as("%s was new", change)
                    .isTrue();
            proven.add(change);
        }
        carried.clear();
    }

    private boolean hasArrived(BeliefChanged change) {
        return switch (change.carrier().orElseThrow()) {
            // the handshake that a MEET begins ends with a later PONG
            case Carrier.Bus bus
            when bus.type() == BusMessageType.MEET && change.kind() == NewsKind.NODE ->
                meets.contains(List.of(bus.from(), change.node()));
            case Carrier.Bus bus ->
                input instanceof Input.BusReceived(long link, BusMessage.Identified message)
                        && bus.equals(new Carrier.Bus(
                                message.header().sender(),
                                message.type(),
                                BusContents.of(message).orElseThrow()));
            case Carrier.Hello hello -> bytes().contains("," + hello.from().value() + "," + hello.currentEpoch() + ",");
            case Carrier.Info info ->
                bytes().contains("slave" + (info.replicas().size() - 1) + ":");
        };
    }
}
