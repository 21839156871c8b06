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
    private volatile boolean hasPower = true;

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

    /** Changes the host's address. Its nodes use it from their next start on. */
    void moveTo(String other) {
        address = other;
    }

    /** False from a power cut until one of its nodes starts. */
    boolean hasPower() {
        return hasPower;
    }

    void setPower(boolean isOn) {
        hasPower = isOn;
    }

    /** The disk on which all its nodes keep their files. */
    LabDisk disk() {
        return disk;
    }

    /** Reserves a node's ports for this host, even while the node is down. */
    void reserve(NodeAddress node) {
        ownPorts.addAll(List.of(node.port(), node.busPort()));
    }

    /** Releases the ports of a node that will not use them again. */
    void release(NodeAddress node) {
        ownPorts.removeAll(List.of(node.port(), node.busPort()));
    }

    boolean owns(int port) {
        return ownPorts.contains(port);
    }

    /** Notes that a node of this host listens on the port. */
    void opened(int port) {
        openPorts.add(port);
    }

    /** Notes that the port is closed; any other process may listen there from now on. */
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

        boolean isFull() {
            return now.isFull();
        }

        void change(HostDisk other) {
            now = other;
        }

        @Override
        public void requireFreeSpace() throws IOException {
            if (now.isFull()) {
                throw new IOException("No space left on device");
            }
        }

        /** Blocks for the simulated fsync time. Returns early when the disk is healed, so that a waiting node can be killed. */
        @Override
        public void awaitSync() {
            long start = System.nanoTime();
            while (System.nanoTime() - start < now.syncMicros() * NANOS_PER_MICRO) {
                LockSupport.parkNanos(this, NANOS_PER_MICRO * NANOS_PER_MICRO);
            }
        }
    }
}
