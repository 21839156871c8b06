package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.embeddednode.driver.NodeDisk;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.engine.HostDisk;

/** A host of a lab on real sockets. Safe from any thread. */
final class LabHost {
    private final String name;
    private final LabDisk disk = new LabDisk();
    private final Set<Integer> openPorts = ConcurrentHashMap.newKeySet();
    private final Set<Integer> ownPorts = ConcurrentHashMap.newKeySet();
    private volatile String address;

    LabHost(Host host) {
        name = host.name();
        address = host.address();
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    /** Its nodes have the other address from their next start on. */
    void moveTo(String other) {
        address = other;
    }

    /** On which all its nodes have their files. */
    LabDisk disk() {
        return disk;
    }

    /** These ports belong to a node of this host, even while it is down. */
    void reserve(NodeAddress node) {
        ownPorts.addAll(List.of(node.port(), node.busPort()));
    }

    /** The node will not use these ports again. */
    void release(NodeAddress node) {
        ownPorts.removeAll(List.of(node.port(), node.busPort()));
    }

    boolean owns(int port) {
        return ownPorts.contains(port);
    }

    /** A node of this host listens there. */
    void opened(int port) {
        openPorts.add(port);
    }

    /** Any other process may listen there from now on. */
    void closed(int port) {
        openPorts.remove(port);
    }

    boolean listensAt(int port) {
        return openPorts.contains(port);
    }

    Host describe() {
        return new Host(name, address);
    }

    /** The disk of a host of a lab, as its nodes find it. Safe from any thread. */
    static final class LabDisk implements NodeDisk {
        private static final long NANOS_PER_MICRO = 1_000;

        private volatile HostDisk now = HostDisk.GOOD;

        void change(HostDisk other) {
            now = other;
        }

        @Override
        public void needRoom() throws IOException {
            if (now.isFull()) {
                throw new IOException("No space left on device");
            }
        }

        /** Ends early when the disk is healed, so that a node can be killed that waits for it. */
        @Override
        public void awaitSync() {
            long start = System.nanoTime();
            while (System.nanoTime() - start < now.syncMicros() * NANOS_PER_MICRO) {
                LockSupport.parkNanos(this, NANOS_PER_MICRO * NANOS_PER_MICRO);
            }
        }
    }
}
