package org.clusterarium.model.migration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.clusterarium.model.parse.ReportedVersion;

/**
 * What one side of a migration has and can do.
 *
 * @param versions of its masters
 * @param keys by database
 * @param databases how many it can have
 * @param modules names of those that are loaded
 * @param libraries names of its function libraries
 * @param hasFieldExpiry whether it knows HPEXPIREAT
 * @param expiringHashes hashes with fields that expire
 * @param refusedReplication why this program cannot be its replica; empty if it can
 * @param refusedSwitch the first command of a switch that this user may not send
 * @param isCountingReplicas whether {@code min-replicas-to-write} is set
 */
public record Inventory(
        String name,
        Layout layout,
        List<ReportedVersion> versions,
        ValueFormats formats,
        List<Memory> memory,
        SortedMap<Integer, Long> keys,
        int databases,
        Set<String> modules,
        Set<String> users,
        Set<String> libraries,
        boolean hasFieldExpiry,
        long expiringHashes,
        Optional<String> refusedReplication,
        Optional<String> refusedSwitch,
        long backlogBytes,
        boolean isCountingReplicas) {

    /**
     * Of one master.
     *
     * @param slots how many it has
     * @param dataBytes that its keys take
     * @param mostBytes {@code maxmemory}; 0 for no limit
     * @param evicts whether it deletes keys at the limit
     */
    public record Memory(String server, int slots, long dataBytes, long usedBytes, long mostBytes, boolean evicts) {}

    public long allKeys() {
        return keys.values().stream().mapToLong(Long::longValue).sum();
    }

    public long dataBytes() {
        return memory.stream().mapToLong(Memory::dataBytes).sum();
    }

    /** Such as {@code Valkey 9.1.2}; several are separated by commas. */
    public String products() {
        return versions.stream().map(ReportedVersion::toString).distinct().collect(Collectors.joining(", "));
    }
}
