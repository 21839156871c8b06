package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.storage.KnownServers;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.StoredFacts;
import org.clusterarium.model.plan.StoredFacts.OpenJournal;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Reads what the files of this program know about a deployment: unfinished operations, and replicas outside a cluster that their master no longer lists. A
 * master forgets a replica together with its link, so only an earlier survey knows of it. Blocks.
 *
 * @param watcher asks servers at their reachable addresses
 */
public record StoredFactsReader(
        ClusterGateway watcher, AddressMap routes, SecretSupplier secrets, KnownServers known, Time time) {
    /**
     * The replicas that were seen earlier, and that no master lists now.
     *
     * @param cutOff replicas that answer and still follow one of the servers found, or a silent one; also the successor of a missing master
     * @param silent {@code host:port} of those that do not answer, or were gone for too long to be given the password
     * @param masters {@code host:port} of those that are masters beside the one found, such as an old master that has started again
     */
    public record AbsentReplicas(List<NodeAddress> cutOff, List<String> silent, List<String> masters) {
        public static final AbsentReplicas NONE = new AbsentReplicas(List.of(), List.of(), List.of());

        /** These facts, together with the unfinished operations. */
        public StoredFacts with(List<OpenJournal> operations) {
            return new StoredFacts(operations, silent, masters);
        }
    }

    /**
     * Returns the unfinished operations on these nodes.
     *
     * @throws IOException if the folder of the journals cannot be read
     */
    public static List<OpenJournal> openJournals(OperationJournals journals, ClusterTopology nodes) throws IOException {
        return journals.unfinished(nodes).stream()
                .map(journal -> new OpenJournal(String.valueOf(journal.getFileName()), JournalFile.isUnderWay(journal)))
                .toList();
    }

    /**
     * Probes the replicas that no master lists any more, and stores which servers belong together now. For servers outside a cluster only.
     *
     * @param answering the reachable addresses of the servers that were found
     * @param masters how many of them are masters. If none is, a known server that is a master now is probably the successor
     * @param hasSentinels whether Sentinels watch the servers. They detect missing replicas themselves
     */
    public AbsentReplicas absentReplicas(Collection<NodeAddress> answering, long masters, boolean hasSentinels) {
        AbsentReplicas absent = new AbsentReplicas(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Set<String> found =
                answering.stream().map(NodeAddress::hostAndPort).collect(Collectors.toCollection(LinkedHashSet::new));
        if (found.isEmpty()) {
            return absent;
        }
        if (!hasSentinels) {
            Map<NodeAddress, NodeInfo> others = new LinkedHashMap<>();
            known.companions(found).forEach(server -> probe(server, others, absent.silent()));
            others.forEach((server, info) -> {
                // the replica of a dead master can have its last writes
                if (follows(info, found) || follows(info, absent.silent()) || info.master() && masters == 0) {
                    absent.cutOff().add(server);
                } else if (info.master()) {
                    absent.masters().add(server.hostAndPort());
                } else {
                    // it follows another master
                    known.forget(server.hostAndPort());
                }
            });
            absent.silent().removeAll(known.replaced(found, absent.silent()));
        }
        absent.cutOff().forEach(server -> found.add(server.hostAndPort()));
        // several masters may belong to different deployments
        if (masters <= 1) {
            known.note(found);
        }
        return absent;
    }

    /** Adds a server to those that have answered, or to the silent ones. */
    private void probe(String server, Map<NodeAddress, NodeInfo> answers, List<String> silent) {
        int colon = server.lastIndexOf(':');
        NodeAddress address = new NodeAddress(
                server.substring(0, colon).replaceAll("[\\[\\]]", ""),
                Integer.parseInt(server.substring(colon + 1)),
                0);
        boolean hasPassword =
                secrets.secretFor(address).filter(NodeSecret::hasPassword).isPresent();
        if (hasPassword && !known.wasJustSeen(server)) {
            // do not connect: another server may have this address by now, and would get the password
            silent.add(server);
            return;
        }
        NodeReply reply = time.await(watcher.send(address, NodeCommand.of("INFO", "replication")));
        if (reply instanceof NodeReply.Unreachable) {
            silent.add(server);
        }
        reply.text().map(NodeInfo::parse).ifPresent(info -> answers.put(address, info));
    }

    private boolean follows(NodeInfo server, Collection<String> masters) {
        return !server.master()
                && masters.contains(routes.reachable(server.masterAddress()).hostAndPort());
    }

    /** Forgets the replicas that a finished plan has removed, so that no later check misses them. */
    public void forgetDetached(Plan plan) {
        plan.leavingServers()
                .forEach(server -> known.forget(routes.reachable(server).hostAndPort()));
    }
}
