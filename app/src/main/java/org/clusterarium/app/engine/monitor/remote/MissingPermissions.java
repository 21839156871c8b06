package org.clusterarium.app.engine.monitor.remote;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.model.deployment.Permission;
import org.clusterarium.model.topology.NodeAddress;

/** The permissions that the user of a session lacks. Thread-safe; no method blocks. */
final class MissingPermissions {
    private final AtomicBoolean hasAsked = new AtomicBoolean();
    private volatile Optional<List<Permission>> checked = Optional.empty();

    /** @param server the address at which a member is reachable */
    void askOnce(WorkGateway gateway, NodeAddress server) {
        if (hasAsked.compareAndSet(false, true)) {
            new PermissionCheck(gateway.forPolling(), server).missing().thenAccept(found -> checked = found);
        }
    }

    boolean areKnown() {
        return checked.isPresent();
    }

    /** Returns those that the check has found, and those of these commands, which servers have denied. */
    List<Permission> with(List<String> denied) {
        List<Permission> all = new ArrayList<>(checked.orElse(List.of()));
        List<String> known = all.stream().map(Permission::command).toList();
        denied.stream()
                .filter(command -> !known.contains(command) && !command.startsWith("acl"))
                .forEach(command -> all.add(new Permission(command, Permission.Purpose.WATCH)));
        all.sort(Comparator.comparing(Permission::purpose).thenComparing(Permission::command));
        return all;
    }
}
