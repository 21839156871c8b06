package org.clusterarium.app.engine.session;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Requires the user to type the name of a PROD connection before its servers are changed, even if they are reached by address.
 *
 * @param target how the servers are reached, with the label of the saved connection that was named
 * @param others saved connections whose labels also apply if they lead to the same servers
 * @param confirmation the typed name; empty for none
 */
public record ProductionGuard(ConnectionSettings target, List<ConnectionSettings> others, String confirmation) {
    /** Checks the seed addresses. Called before connecting, so that the user is not asked for a password first. */
    public void requireForSeeds() {
        require(target.seeds().stream().map(NodeAddress::hostAndPort).collect(Collectors.toSet()));
    }

    /**
     * Refuses unless the name of a PROD connection to these servers was typed. If several lead there, any of their names is enough.
     *
     * @param servers the servers, as {@code host:port}
     * @throws IllegalStateException if a name is needed and was not typed
     */
    public void require(Set<String> servers) {
        List<String> names = Stream.concat(Stream.of(target), others.stream().filter(other -> leadsTo(other, servers)))
                .filter(connection -> connection.label() == ConnectionLabel.PROD)
                .map(ConnectionSettings::name)
                .toList();
        if (!names.isEmpty() && !names.contains(confirmation)) {
            throw new IllegalStateException("These servers are saved as " + names.get(0)
                    + ", which is labelled PROD: --confirm must repeat this name; nothing was changed.");
        }
    }

    /**
     * The saved connection that leads to these servers, for the audit log: the one with the strictest label, and of several the one whose name was typed.
     * The target itself if none does.
     *
     * @param servers of the servers, as {@code host:port}
     */
    public ConnectionSettings recognised(Set<String> servers) {
        return Stream.concat(others.stream().filter(other -> leadsTo(other, servers)), Stream.of(target))
                .sorted(Comparator.comparing(ConnectionSettings::label)
                        .reversed()
                        .thenComparing(connection -> !connection.name().equals(confirmation)))
                .findFirst()
                .orElse(target);
    }

    /** Whether a saved connection has one of these servers. Behind another SSH server, a loopback address is another machine. */
    private boolean leadsTo(ConnectionSettings other, Set<String> servers) {
        if (other.kubernetes().isPresent()
                && target.kubernetes().isPresent()
                && other.kubernetes().get().isSame(target.kubernetes().get())) {
            return true;
        }
        boolean sameMachine = other.ssh().host().equals(target.ssh().host());
        return Stream.concat(other.seeds().stream(), other.lastKnown().stream())
                .filter(address -> sameMachine || !NodeAddress.isLoopback(address.host()))
                .anyMatch(address -> servers.contains(address.hostAndPort()));
    }
}
