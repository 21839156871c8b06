package org.clusterarium.app.engine.monitor.remote;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;

/** Finds the servers of a name that the Sentinels have removed while they watch other names. Their master would look like the rival of another one. Thread-safe. */
final class UnwatchedGroups {
    private final Map<String, Set<NodeAddress>> serversByName = new HashMap<>();
    private volatile List<NodeAddress> unwatched = List.of();

    /**
     * Takes the latest reports into account.
     *
     * @param isNamedByUser whether the connection names a server. Its group stays
     */
    synchronized void update(SentinelReports sentinels, Predicate<NodeAddress> isNamedByUser) {
        Set<String> names = new HashSet<>();
        Set<NodeAddress> watched = new HashSet<>();
        sentinels.all().stream()
                .flatMap(sentinel -> sentinel.masters().stream())
                .forEach(master -> {
                    List<NodeAddress> servers = master.servers().stream()
                            .map(NodeAddress::withoutBus)
                            .toList();
                    names.add(master.name());
                    watched.addAll(servers);
                    serversByName
                            .computeIfAbsent(master.name(), first -> new HashSet<>())
                            .addAll(servers);
                });
        unwatched = serversByName.entrySet().stream()
                .filter(group -> !names.isEmpty() && !names.contains(group.getKey()))
                .map(Map.Entry::getValue)
                // a group that is watched under a new name keeps its former masters
                .filter(servers -> servers.stream().noneMatch(isNamedByUser.or(watched::contains)))
                .flatMap(Set::stream)
                .toList();
    }

    /** Returns their announced addresses. */
    List<NodeAddress> all() {
        return unwatched;
    }
}
