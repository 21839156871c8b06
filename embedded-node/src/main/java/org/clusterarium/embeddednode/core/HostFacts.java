package org.clusterarium.embeddednode.core;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a node learns from the process around it and the machine, most of it for INFO: supplied by the driver, constant or sampled when asked. */
public interface HostFacts {
    /** Version of this program. */
    String VERSION = "2.0.0";

    /** A node without a process, as in virtual time: every number is 0. */
    HostFacts NONE = new HostFacts() {};

    default long processId() {
        return 0;
    }

    /** Path of the program. */
    default String executable() {
        return "";
    }

    /** Path of the configuration file, empty when there is none. */
    default String configFile() {
        return "";
    }

    /** Name, version and architecture. */
    default String operatingSystem() {
        return "";
    }

    /** A clock that only measures durations, in nanoseconds; stands still in virtual time. */
    default long nanoTime() {
        return 0;
    }

    /** Heap bytes taken from the system. */
    default long committedMemoryBytes() {
        return 0;
    }

    /** Physical memory of the machine in bytes. */
    default long systemMemoryBytes() {
        return 0;
    }

    /** Processor time in microseconds, as far as the system reports it. The keys are those of INFO, such as {@code sys} for {@code used_cpu_sys}. */
    default Map<String, Long> cpuMicros() {
        return Map.of("user", 0L);
    }

    /** The IP address of a host name, null when it has none. Asks the system, which may take seconds. */
    default @Nullable String addressOf(String hostName) {
        return null;
    }

    /** The numbering of cluster nodes: a new one, or the one that all nodes of a simulation share. */
    default NodeNumbers nodeNumbers() {
        return new NodeNumbers();
    }

    /** What the node needs to run scripts; null where it runs none. */
    default @Nullable ScriptHost scripts() {
        return null;
    }

    /** Whether there is a program at that path that this process may run. */
    default boolean isExecutable(String path) {
        return false;
    }
}
