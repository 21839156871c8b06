package org.clusterarium.test.bench;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.engine.SimulationObserver;
import org.clusterarium.simulator.network.Latency;
import org.clusterarium.simulator.scenario.OperatorPolls;
import org.clusterarium.simulator.scenario.RedisCores;
import org.clusterarium.simulator.twin.Twin;

/**
 * A large simulated cluster in which many masters die at once; each has one replica. A program of its own, for it needs the memory of a machine.
 * Arguments: number of nodes, masters to kill, node timeout in milliseconds, server, seed, packets lost of a million. It prints seconds from the first
 * suspicion and from the deaths until all slots have owners again, processor seconds, and messages.
 */
final class MassFailover {
    private static final long SECOND = 1_000_000;
    private static final int SLOTS = 16_384;
    private static final int HOSTS_PER_NET = 250;
    private static final long LONGEST = 600 * SECOND;

    private final Simulation simulation;
    private final int nodes;
    private final long seed;
    private final long nodeTimeoutMillis;
    private long suspectedMicros;
    private int promoted;

    private MassFailover(int nodes, long nodeTimeoutMillis, ServerVersion server, long seed, int lossPerMillion) {
        this.nodes = nodes;
        this.seed = seed;
        this.nodeTimeoutMillis = nodeTimeoutMillis;
        Fault.NetworkLatency lan = Fault.NetworkLatency.QUIET;
        simulation = new Simulation(
                seed,
                new Latency(new Fault.NetworkLatency(lan.minMicros(), lan.maxMicros(), lossPerMillion)),
                new RedisCores(nodeTimeoutMillis, server, MassFailover::configure));
        List<Host> hosts = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            hosts.add(new Host("host" + i, "10.0." + i / HOSTS_PER_NET + "." + (1 + i % HOSTS_PER_NET)));
        }
        Twin twin = new Twin(hosts, members(hosts), server.label(), Map.of());
        for (Twin.Member member : twin.members()) {
            simulation.addHost(
                    member.host(),
                    member.address().host(),
                    List.of(member.address().port()));
        }
        List<SimulatedNode> all = simulation.nodes();
        var nodesConfs = twin.nodesConfs();
        for (int i = 0; i < nodes; i++) {
            all.get(i).prepare(nodesConfs.apply(twin.members().get(i)));
            simulation.boot(all.get(i));
        }
        simulation.observe(new SimulationObserver() {
            @Override
            public void effect(long nowMicros, SimulatedNode node, Effect effect) {
                if (effect instanceof Effect.Trace trace) {
                    boolean isFirst =
                            suspectedMicros == 0 && trace.event() instanceof TraceEvent.Suspected it && it.suspected();
                    suspectedMicros = isFirst ? nowMicros : suspectedMicros;
                    promoted += trace.event() instanceof TraceEvent.Promoted ? 1 : 0;
                }
            }
        });
    }

    /** As in the test of Valkey's developers. */
    private static void configure(ConfigStore config) {
        config.set(Directives.CLUSTER_REQUIRE_FULL_COVERAGE, false);
        config.set(Directives.CLUSTER_ALLOW_READS_WHEN_DOWN, true);
    }

    private static List<Twin.Member> members(List<Host> hosts) {
        int masters = hosts.size() / 2;
        List<Twin.Member> members = new ArrayList<>();
        for (int i = 0; i < hosts.size(); i++) {
            int shard = i % masters;
            boolean isMaster = i < masters;
            SlotRange slots = new SlotRange(SLOTS * shard / masters, SLOTS * (shard + 1) / masters - 1);
            members.add(new Twin.Member(
                    id(i),
                    id(shard),
                    hosts.get(i).name(),
                    NodeAddress.of(hosts.get(i).address(), 7_000),
                    isMaster ? shard + 1 : 0,
                    false,
                    isMaster ? List.of(slots) : List.of()));
        }
        return members;
    }

    private static NodeId id(int node) {
        return new NodeId(String.format("%040x", new Random(node).nextLong() & Long.MAX_VALUE));
    }

    /** Until the cluster is whole again. */
    private record Recovery(double sinceSuspected, double sinceKilled) {}

    private Recovery recover(int killed) {
        // heartbeats begin in step, as all nodes do; in a cluster that has run for a while they are spread
        simulation.runFor(5 * SECOND + 2 * 1_000 * nodeTimeoutMillis);
        note("in its usual rhythm");
        suspectedMicros = 0;
        List<SimulatedNode> masters = new ArrayList<>(simulation.nodes().subList(0, nodes / 2));
        Collections.shuffle(masters, new Random(seed));
        masters.subList(0, killed).forEach(simulation::kill);
        long killedMicros = simulation.nowMicros();
        List<SimulatedNode> asked = masters.subList(killed, Math.min(masters.size(), killed + 5));
        boolean isReplaced = simulation.runUntil(() -> promoted >= killed, LONGEST);
        note("all replaced");
        if (!isReplaced || !OperatorPolls.awaitHealthy(simulation, asked, nodes, LONGEST)) {
            throw new IllegalStateException("It did not recover within " + LONGEST / SECOND + " s");
        }
        long now = simulation.nowMicros();
        return new Recovery((now - suspectedMicros) / 1e6, (now - killedMicros) / 1e6);
    }

    private static void note(String what) {
        System.err.printf("%.0f s of processor time: %s%n", processorSeconds(), what);
    }

    private static double processorSeconds() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                        .getProcessCpuTime()
                / 1e9;
    }

    public static void main(String[] arguments) {
        MassFailover run = new MassFailover(
                Integer.parseInt(arguments[0]),
                Long.parseLong(arguments[2]),
                Objects.requireNonNull(ServerVersion.of(arguments[3])),
                Long.parseLong(arguments[4]),
                Integer.parseInt(arguments[5]));
        note("started");
        Recovery recovery = run.recover(Integer.parseInt(arguments[1]));
        System.out.printf(
                "%.2f %.2f %.0f %d%n",
                recovery.sinceSuspected(), recovery.sinceKilled(), processorSeconds(), run.simulation.messages());
    }
}
