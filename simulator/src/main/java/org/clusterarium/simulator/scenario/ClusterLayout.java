package org.clusterarium.simulator.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.ReplicaPlacementPlanner;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.PlannedShard;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A cluster to be formed: the slots of each master, the master of each replica, and the commands that make it so. Allocation and placement
 * are those of {@code redis-cli --cluster create}; but slots go by range, and small clusters are introduced all to all, which spares them
 * the wait for gossip.
 *
 * @param members all nodes, in the order in which they were named
 */
public record ClusterLayout(List<NodeAddress> members, List<PlannedShard> shards) {
    /** Up to this many nodes, every pair gets a MEET: 66 commands for 12 nodes. */
    private static final int MEET_ALL_LIMIT = 12;

    /** A fixed seed, so that all labs of the same shape get the same placement. */
    private static final long PLACEMENT_SEED = 1;

    public ClusterLayout {
        members = List.copyOf(members);
        shards = List.copyOf(shards);
    }

    /**
     * Plans the cluster.
     *
     * @throws org.clusterarium.model.plan.RefusedException if the nodes are too few
     */
    public static ClusterLayout plan(List<Candidate> nodes, int replicas) {
        return new ClusterLayout(
                nodes.stream().map(Candidate::address).toList(),
                ReplicaPlacementPlanner.place(nodes, replicas, PLACEMENT_SEED));
    }

    /** The commands for a node before it meets others: its slots if it is a master, and a config epoch of its own. */
    public List<String[]> claims(int member) {
        List<String[]> commands = new ArrayList<>();
        for (PlannedShard shard : shards) {
            if (shard.master().address().equals(members.get(member))) {
                commands.add(new String[] {
                    "CLUSTER",
                    "ADDSLOTSRANGE",
                    Integer.toString(shard.slots().first()),
                    Integer.toString(shard.slots().last())
                });
            }
        }
        commands.add(new String[] {"CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(member + 1)});
        return commands;
    }

    /** The CLUSTER MEET commands for a node. */
    public List<String[]> meets(int member) {
        List<String[]> commands = new ArrayList<>();
        if (members.size() <= MEET_ALL_LIMIT) {
            for (int other = member + 1; other < members.size(); other++) {
                commands.add(meet(other));
            }
        } else if (member > 0) {
            commands.add(meet(0));
        }
        return commands;
    }

    /**
     * A second round of MEETs, for when all nodes know each other. A handshake carries only identities, so slots and roles would follow up to a second later. A MEET
     * to a known node acts as a heartbeat. Large clusters rely on gossip instead.
     */
    public List<String[]> secondMeets(int member) {
        List<String[]> commands = new ArrayList<>();
        for (int other = 0; other < members.size() && members.size() <= MEET_ALL_LIMIT; other++) {
            if (other != member) {
                commands.add(meet(other));
            }
        }
        return commands;
    }

    private String[] meet(int member) {
        NodeAddress address = members.get(member);
        return new String[] {
            "CLUSTER", "MEET", address.host(), Integer.toString(address.port()), Integer.toString(address.busPort())
        };
    }

    /** The node that this one replicates; empty for masters. */
    public Optional<NodeAddress> masterOf(int member) {
        NodeAddress address = members.get(member);
        return shards.stream()
                .filter(shard -> shard.replicas().stream()
                        .anyMatch(replica -> replica.address().equals(address)))
                .map(shard -> shard.master().address())
                .findFirst();
    }
}
