package org.clusterarium.simulator.invariant;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.NodeNumbers;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.embeddednode.protocol.bus.Gossip;
import org.clusterarium.embeddednode.protocol.bus.GossipSubject;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.VirtualClock;

/**
 * A node marks another as FAIL only with reports from a majority of the masters with slots, itself included, within twice the node timeout
 * ({@code markNodeAsFailingIfNeeded}). This class recounts them from the gossip that the node received. Also, a node announces only failures that it found itself;
 * the announcement may leave later, when a link comes up.
 *
 * <p>It needs a constant number of masters with slots, so runs that reshard to or from empty masters must not use it. By its rules, redis-server 7.0 would
 * break it for a moment after a restart, when it counts only one master. The Java node counts them at once.
 */
@WireName("FailNeedsMajorityOfMasters")
public final class FailNeedsMajorityOfMasters implements Invariant {
    /** The core counts in whole milliseconds, so that a report lives up to one longer. */
    private static final int CLOCK_GRAIN_MILLIS = 1;

    private static final int FAILING = BusFlags.PFAIL | BusFlags.FAIL;

    private final int majority;
    private final long validMillis;
    private final NodeNumbers numbers = new NodeNumbers();
    /** The failure reports that each node has received. */
    private final ByNode<ReceivedReports> receivedReports = new ByNode<>();
    /** The failures that each node has found itself since its last start. */
    private final ByNode<Set<NodeId>> ownFindings = new ByNode<>();

    /** The nodes whose latest message had the master flag. */
    private final BitSet masters = new BitSet();

    /**
     * @param masters masters with slots
     * @param nodeTimeoutMillis {@code cluster-node-timeout}
     */
    public FailNeedsMajorityOfMasters(int masters, long nodeTimeoutMillis) {
        this.majority = masters / 2 + 1;
        this.validMillis = 2 * nodeTimeoutMillis + CLOCK_GRAIN_MILLIS;
    }

    @Override
    public void input(long nowMicros, SimulatedNode node, Input input) {
        if (input instanceof Input.BusReceived received
                && received.message() instanceof BusMessage.Heartbeat heartbeat
                && heartbeat.header().has(BusFlags.MASTER)) {
            ReceivedReports reports = receivedReports.get(node, ReceivedReports::new);
            int reporter = numbers.reporter(numbers.of(heartbeat.header().sender()));
            Gossip gossip = heartbeat.gossip();
            // skip healthy gossip from a sender that never reported a failure: it has none to retract
            int entriesToRead = gossip.anyHas(FAILING) || reports.isReporter(reporter) ? gossip.size() : 0;
            for (int i = 0; i < entriesToRead; i++) {
                GossipSubject entry = gossip.subject(i);
                if (entry.has(FAILING)) {
                    reports.add(numbers.of(entry.id()), reporter, millis(nowMicros));
                } else {
                    reports.remove(numbers.of(entry.id()), reporter);
                }
            }
        }
    }

    @Override
    public void processChanged(long nowMicros, SimulatedNode node) {
        if (node.state() == ProcessState.KILLED) {
            receivedReports.put(node, null);
            ownFindings.put(node, null);
        }
    }

    private static int millis(long micros) {
        return (int) ((micros - VirtualClock.START_MICROS) / 1000);
    }

    @Override
    public void effect(long nowMicros, SimulatedNode node, Effect effect) {
        if (effect instanceof Effect.Trace trace
                && trace.event() instanceof TraceEvent.Failed found
                && found.failed()
                && found.reports() > 0) {
            requireMajority(nowMicros, node, found);
        } else if (effect instanceof Effect.SendBus send && send.message() instanceof BusMessage.Identified message) {
            masters.set(node.index(), message.header().has(BusFlags.MASTER));
            if (message instanceof BusMessage.Fail fail
                    && !ownFindings.get(node, TreeSet::new).contains(fail.failed())) {
                throw violated("node " + node + " announces the failure of "
                        + fail.failed().shortForm() + " without having found it");
            }
        }
    }

    private void requireMajority(long nowMicros, SimulatedNode node, TraceEvent.Failed finding) {
        NodeId subject = finding.subject();
        int agreeing = countReports(nowMicros, node, subject) + (masters.get(node.index()) ? 1 : 0);
        if (agreeing < majority) {
            throw violated("node " + node + " finds " + subject.shortForm() + " failed with " + agreeing + " of "
                    + majority + " masters needed; itself it counted " + finding.reports() + " of "
                    + finding.needed()
                    + (masters.get(node.index()) ? " as a master" : " as a replica"));
        }
        ownFindings.get(node, TreeSet::new).add(subject);
    }

    private int countReports(long nowMicros, SimulatedNode node, NodeId subject) {
        ReceivedReports reports = receivedReports.get(node);
        return reports == null ? 0 : reports.count(numbers.of(subject), millis(nowMicros) - validMillis);
    }

    /**
     * The failure reports that one node has received, with the time of each. Nodes are numbered, because every gossip entry needs a look-up. The core has a similar
     * table; reusing it would hide its bugs.
     */
    private static final class ReceivedReports {
        private static final int NONE = Integer.MIN_VALUE;

        /** The times of failure reports in milliseconds, by the reported node and then by the reporter. */
        private int[][] millis = new int[0][];

        private final BitSet reporters = new BitSet();

        /**
         * Records a report.
         *
         * @param nowMillis since the simulation began
         */
        void add(int subject, int reporter, int nowMillis) {
            if (subject >= millis.length) {
                int known = millis.length;
                millis = Arrays.copyOf(millis, Math.max(subject + 1, 2 * known));
                Arrays.fill(millis, known, millis.length, new int[0]);
            }
            int[] times = millis[subject];
            if (reporter >= times.length) {
                int known = times.length;
                times = Arrays.copyOf(times, Math.max(reporter + 1, 2 * known));
                Arrays.fill(times, known, times.length, NONE);
                millis[subject] = times;
            }
            times[reporter] = nowMillis;
            reporters.set(reporter);
        }

        void remove(int subject, int reporter) {
            if (subject < millis.length && reporter < millis[subject].length) {
                millis[subject][reporter] = NONE;
            }
        }

        /** Whether that node has ever reported another. */
        boolean isReporter(int reporter) {
            return reporters.get(reporter);
        }

        /** The number of reports about the subject that were received at that time or later. */
        int count(int subject, long notBeforeMillis) {
            int count = 0;
            for (int time : subject < millis.length ? millis[subject] : new int[0]) {
                count += time != NONE && time >= notBeforeMillis ? 1 : 0;
            }
            return count;
        }
    }
}
