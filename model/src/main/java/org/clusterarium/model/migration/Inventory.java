package org.clusterarium.model.migration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.ReportedVersion;

/**
 * The data, versions and capabilities of one side of a migration.
 *
 * @param versions of its masters
 * @param abilities that all of its masters have
 * @param keys by database
 * @param databases how many databases it supports
 * @param modules names of those that are loaded
 * @param libraries names of its function libraries
 * @param hasFieldExpiry whether it knows HPEXPIREAT
 * @param expiringHashes hashes with fields that expire
 * @param refusedReplication why this program cannot be its replica; empty if it can
 * @param refusedSwitch the first command of a switch that this user may not send
 * @param isCountingReplicas whether {@code min-replicas-to-write} is set
 * @param clocks of the masters that answer TIME
 * @param unnamedMaster as {@code host:port}, if the user has named only its replicas
 * @param movedMaster as {@code host:port}, if the named addresses do not lead applications to it, as after a failover
 */
public record Inventory(
        String name,
        Layout layout,
        List<ReportedVersion> versions,
        Abilities abilities,
        ValueFormats formats,
        List<Memory> memory,
        SortedMap<Integer, Long> keys,
        int databases,
        Set<String> modules,
        Users users,
        Set<String> libraries,
        boolean hasFieldExpiry,
        long expiringHashes,
        Optional<String> refusedReplication,
        Optional<String> refusedSwitch,
        WriteStop writeStop,
        long backlogBytes,
        boolean isCountingReplicas,
        List<Clock> clocks,
        Optional<String> unnamedMaster,
        Optional<String> movedMaster) {
    /** What applications must connect to: the name of the deployment, or its master if that name leads to a replica. */
    public String address() {
        return movedMaster.orElse(name);
    }

    /**
     * The ACL users of the masters, as far as the masters report them.
     *
     * @param names without the {@link MigrationUsers}
     * @param writingBySelector users that can write through an ACL selector, so that a switch cannot make them read-only
     * @param isOpen whether clients need no password
     * @param hasBackups whether a switch has revoked permissions that were not restored
     */
    public record Users(Set<String> names, Set<String> writingBySelector, boolean isOpen, boolean hasBackups) {}

    /** How far a server's clock is ahead of this computer's, in milliseconds. It is a range because of the round-trip time. */
    public record Clock(String server, long minAheadMillis, long maxAheadMillis) {}

    /**
     * The memory of one master.
     *
     * @param slots how many it has
     * @param dataBytes memory used by its keys
     * @param maxMemoryBytes {@code maxmemory}; 0 for no limit
     * @param evicts whether it deletes keys at the limit
     */
    public record Memory(
            String server, int slots, long dataBytes, long usedBytes, long maxMemoryBytes, boolean evicts) {}

    /** Whether all masters have this ability. */
    public boolean has(Ability ability) {
        return abilities.has(ability);
    }

    public long allKeys() {
        return keys.values().stream().mapToLong(Long::longValue).sum();
    }

    public long dataBytes() {
        return memory.stream().mapToLong(Memory::dataBytes).sum();
    }

    /** Returns the products and versions, such as {@code Valkey 9.1.2}; several are separated by commas. */
    public String products() {
        return versions.isEmpty()
                ? "Redis (?)"
                : versions.stream().map(ReportedVersion::toString).distinct().collect(Collectors.joining(", "));
    }
}
