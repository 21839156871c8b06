package org.clusterarium.app.console;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.storage.KnownServers;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.ServerFinding;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Replicas outside a cluster that their master does not list, because it forgets a replica together with its link. They are known from earlier
 * commands. Blocks.
 *
 * @param cutOff that answer, and follow one of the servers that were found
 * @param silent that do not answer, or were gone for too long to be given the password
 */
record AbsentReplicas(List<NodeAddress> cutOff, List<NodeAddress> silent) {
    static AbsentReplicas of(Connection connection, KnownServers known) {
        AbsentReplicas absent = new AbsentReplicas(new ArrayList<>(), new ArrayList<>());
        boolean canBe = !connection.answers().isEmpty()
                && connection.answers().stream()
                        .noneMatch(answer -> answer.shape().has(Capability.BUS));
        if (!canBe) {
            return absent;
        }
        Set<String> found = connection.answers().stream()
                .map(NodeObservation::address)
                .map(NodeAddress::hostAndPort)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        // Sentinels miss replicas themselves
        if (connection.sentinels().isEmpty()) {
            known.companions(found).forEach(server -> absent.ask(connection, server, found, known));
            List<String> replaced = known.replaced(
                    found, absent.silent.stream().map(NodeAddress::hostAndPort).toList());
            absent.silent.removeIf(server -> replaced.contains(server.hostAndPort()));
        }
        absent.cutOff.forEach(server -> found.add(server.hostAndPort()));
        known.note(found);
        return absent;
    }

    private void ask(Connection connection, String server, Set<String> found, KnownServers known) {
        int colon = server.lastIndexOf(':');
        NodeAddress address = new NodeAddress(
                server.substring(0, colon).replaceAll("[\\[\\]]", ""),
                Integer.parseInt(server.substring(colon + 1)),
                0);
        boolean hasPassword = connection
                .secrets()
                .secretFor(address)
                .filter(login -> login.password().length > 0)
                .isPresent();
        if (hasPassword && !known.wasJustSeen(server)) {
            // a stranger at its address would get the password
            silent.add(address);
            return;
        }
        NodeReply reply = connection.ask(address, "INFO", "replication");
        if (reply instanceof NodeReply.Unreachable) {
            silent.add(address);
        } else if (reply.text()
                .map(NodeInfo::parse)
                .filter(info -> !info.master()
                        && found.contains(connection
                                .gateway()
                                .routes()
                                .reachable(info.masterAddress())
                                .hostAndPort()))
                .isPresent()) {
            cutOff.add(address);
        } else if (reply.text().isPresent()) {
            // it was given another task
            known.forget(server);
        }
    }

    List<Finding> findings() {
        return silent.stream()
                .<Finding>map(server -> new ServerFinding.ReplicaMissing(server.hostAndPort()))
                .toList();
    }
}
