package org.clusterarium.model.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.plan.ClusterPicture.Watching;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;

/**
 * A one-time, detailed inspection of all nodes of a cluster.
 *
 * @param timeMicros when it was complete, by the clock of the deployment
 * @param observation the reports of all nodes that answered; for checks
 * @param picture the merged reports with measurements; for planners and previews
 * @param holdings which nodes hold keys of slots that are open, disputed or without an owner; for repairs
 * @param troubles of nodes that answered only in part or not at all
 * @param stored what this program had saved about the deployment at that time
 */
public record ClusterSurvey(
        long timeMicros,
        ClusterObservation observation,
        ClusterPicture picture,
        SlotHoldings holdings,
        List<Trouble> troubles,
        StoredFacts stored) {
    public ClusterSurvey {
        troubles = List.copyOf(troubles);
    }

    /** A survey for which no files were read. */
    public ClusterSurvey(
            long timeMicros,
            ClusterObservation observation,
            ClusterPicture picture,
            SlotHoldings holdings,
            List<Trouble> troubles) {
        this(timeMicros, observation, picture, holdings, troubles, StoredFacts.NONE);
    }

    /** Returns a copy with the facts from this program's files. */
    public ClusterSurvey with(StoredFacts facts) {
        return new ClusterSurvey(timeMicros, observation, picture, holdings, troubles, facts);
    }

    /** Returns a copy with the Sentinels that watch the masters. */
    public ClusterSurvey with(SentinelReports sentinels) {
        Map<NodeId, Integer> priorities = new TreeMap<>();
        observation.configuration().forEach((node, settings) -> {
            String priority = settings.getOrDefault(ConfigurationCheck.PRIORITY, "");
            if (priority.matches("[0-9]{1,9}")) {
                priorities.put(node, Integer.parseInt(priority));
            }
        });
        return new ClusterSurvey(
                timeMicros, observation, picture.with(new Watching(sentinels, priorities)), holdings, troubles, stored);
    }

    /**
     * How many keys of a slot lie on which node, owner or not: answers of CLUSTER COUNTKEYSINSLOT, of all databases.
     */
    public static final class SlotHoldings {
        public static final SlotHoldings NONE = new SlotHoldings(Map.of());

        private final Map<Integer, Map<NodeId, Long>> keys = new TreeMap<>();
        private final Set<NodeId> silent;
        private final Map<NodeId, SlotSet> copies = new TreeMap<>();

        /** @param keys by slot and node; nodes without keys may be left out */
        public SlotHoldings(Map<Integer, Map<NodeId, Long>> keys) {
            this(keys, Set.of());
        }

        /**
         * Creates holdings for which some nodes did not report all key counts.
         *
         * @param silent masters that may hold unknown keys
         */
        public SlotHoldings(Map<Integer, Map<NodeId, Long>> keys, Set<NodeId> silent) {
            this.silent = new TreeSet<>(silent);
            keys.forEach((slot, byNode) -> this.keys.put(slot, new TreeMap<>(byNode)));
        }

        /** Returns holdings that know, by node, the slots in which the owner has each of that node's keys too. */
        public SlotHoldings withCopies(Map<NodeId, SlotSet> copied) {
            SlotHoldings known = new SlotHoldings(keys, silent);
            known.copies.putAll(copied);
            return known;
        }

        /** Whether clients are known to find each of the node's keys in this slot at the owner. */
        boolean hasOnlyCopies(int slot, NodeId node) {
            return copies.getOrDefault(node, SlotSet.EMPTY).contains(slot);
        }

        /** Returns one of the masters that answered but did not report their key counts; empty if there is none. */
        public Optional<NodeId> silent() {
            return silent.stream().findFirst();
        }

        /** Slots of which the node holds keys, as far as they were counted. */
        SlotSet heldBy(NodeId node) {
            return SlotSet.ofSlots(keys.entrySet().stream()
                    .filter(slot -> slot.getValue().getOrDefault(node, 0L) > 0)
                    .map(Map.Entry::getKey)
                    .toList());
        }

        /** Returns the number of keys that the node holds in the slot; 0 if they were not counted. */
        public long keys(int slot, NodeId node) {
            return keys.getOrDefault(slot, Map.of()).getOrDefault(node, 0L);
        }

        /** Returns the slots whose keys must be counted on every master before a repair. These are open, unclaimed, or claimed by several masters. */
        public static SlotSet slotsInQuestion(List<NodeView> views) {
            SlotSet claimed = SlotSet.EMPTY;
            SlotSet unsettled = SlotSet.EMPTY;
            Map<NodeId, ClusterNode> masters = new TreeMap<>();
            views.forEach(view -> view.topology()
                    .node(view.observer())
                    .filter(ClusterNode::isMaster)
                    .ifPresent(self -> masters.put(self.id(), self)));
            for (ClusterNode master : masters.values()) {
                unsettled = unsettled.plus(claimed.and(master.slots())).plus(master.markedSlots());
                claimed = claimed.plus(master.slots());
            }
            return SlotSet.ALL.minus(claimed).plus(unsettled);
        }
    }

    /** Receives the progress of a survey, and can cancel it. Safe to call from any thread. */
    public interface SurveyProgress {
        /** Reports nothing, for a survey that no user waits for. */
        SurveyProgress NONE = new SurveyProgress() {
            @Override
            public void reached(Counts counts) {}

            @Override
            public boolean isWanted() {
                return true;
            }
        };

        /**
         * The progress of a survey.
         *
         * @param nodesDone nodes that have answered all queries
         * @param nodes all that are queried; 0 while they are still being discovered
         * @param questions queries sent so far
         */
        record Counts(int nodesDone, int nodes, long questions) {
            public static final Counts NONE = new Counts(0, 0, 0);
        }

        void reached(Counts counts);

        /** Whether the result is still awaited; if not, the servers are asked nothing more. */
        boolean isWanted();
    }
}
