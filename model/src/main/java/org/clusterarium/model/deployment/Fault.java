package org.clusterarium.model.deployment;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;

/**
 * A fault injected into the hosts, nodes or network of a {@link Lab}, or its repair.
 * Hosts are named as in {@link org.clusterarium.model.topology.Host#name()}, nodes by their ids.
 *
 * <p>To add a fault, add a record here, its texts to {@code Fault.properties} of the views, and its effect to the simulator's package {@code fault}.
 * Menus, experiments, recordings and scenarios need nothing more.
 */
public sealed interface Fault {
    /**
     * Example lines for this fault in an experiment script. {@code host01} stands for any host, and the numbers are the defaults offered in menus.
     * Times are milliseconds, or seconds if they have a sign. A line without the numbers means the repair ({@link #healedBy()}) of such a fault.
     */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Line {
        String[] value();
    }

    /** The fault that repairs this one; empty if there is none, as for a repair itself. */
    default Optional<Fault> healedBy() {
        return Optional.empty();
    }

    /** Whether the fault ends processes, by a kill or by a power cut. */
    default boolean endsProcesses() {
        return this instanceof OfProcesses processes && processes.change() == Change.KILL;
    }

    /** Whether the fault affects this node directly, not only through other nodes. */
    boolean isFor(String host, NodeId node);

    /** Whether deployments of this kind support the fault; only labs do. */
    default boolean isPossibleIn(DeploymentKind kind) {
        return kind == DeploymentKind.SIMULATED_LAB || kind == DeploymentKind.EMBEDDED_LAB;
    }

    /** What can be done to a process. */
    enum Change {
        KILL,
        BOOT,
        PAUSE,
        RESUME,
        /** Deletes the data of a killed process, as when a disk is replaced. It keeps its identity. */
        EMPTY,
        /** Gives a killed process the current address of its host. */
        MOVE,
        /** Boots what is killed and resumes what is paused. */
        HEAL;

        /** Whether it does anything to a process in this state. */
        public boolean appliesTo(ProcessState state) {
            return switch (this) {
                case KILL -> state != ProcessState.KILLED;
                case BOOT, EMPTY, MOVE -> state == ProcessState.KILLED;
                case PAUSE -> state == ProcessState.RUNNING;
                case RESUME -> state == ProcessState.PAUSED;
                case HEAL -> state != ProcessState.RUNNING;
            };
        }
    }

    /** A fault of processes, which every lab has. */
    sealed interface OfProcesses extends Fault {
        /** What the fault does to each affected process. */
        default Change change() {
            return getClass().getAnnotation(Does.class).value();
        }
    }

    /** Declares the change that a process fault makes. Every such fault has this annotation. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Does {
        Change value();
    }

    /** A fault of all processes of a host. */
    sealed interface OfHost extends OfProcesses {
        String host();

        @Override
        default boolean isFor(String name, NodeId node) {
            return host().equals(name);
        }
    }

    /** A fault of one process. */
    sealed interface OfNode extends OfProcesses {
        NodeId node();

        @Override
        default boolean isFor(String host, NodeId id) {
            return node().equals(id);
        }
    }

    /** A persistent condition of the network, a disk or a clock. It lasts until another fault with the same subject replaces it. */
    sealed interface Lasting extends Fault {
        /** What the fault applies to, such as "disk of host01". */
        String subject();

        /** Whether the fault applies to this host, alone or in a group. */
        default boolean isAbout(String host) {
            return false;
        }

        @Override
        default boolean isFor(String host, NodeId node) {
            return false;
        }
    }

    /** A lasting fault of one host. */
    sealed interface AtHost extends Lasting {
        String host();

        @Override
        default boolean isAbout(String name) {
            return host().equals(name);
        }
    }

    /** A fault of the network between hosts. */
    sealed interface OfNetwork extends Lasting {}

    /** A fault that partitions the network or heals a partition. */
    sealed interface Connection extends OfNetwork {
        @Override
        default String subject() {
            return "connection";
        }
    }

    /** A partition between these hosts and all others; they still reach each other. */
    sealed interface Cut extends Connection {
        List<String> hosts();

        @Override
        default boolean isAbout(String host) {
            return hosts().contains(host);
        }

        @Override
        default boolean isFor(String host, NodeId node) {
            return isAbout(host);
        }

        @Override
        default Optional<Fault> healedBy() {
            return Optional.of(new HealPartition());
        }
    }

    /** A fault of the network link of one host. */
    sealed interface OfLine extends OfNetwork, AtHost {
        @Override
        default String subject() {
            return "line of " + host();
        }
    }

    /** A fault of the disk of a host, which holds the files of all its nodes. */
    sealed interface OfDisk extends AtHost {
        @Override
        default String subject() {
            return "disk of " + host();
        }
    }

    /** A fault of the clock of a host. Only possible in a simulation: all hosts of a real lab share their machine's clock. */
    sealed interface OfClock extends AtHost {
        @Override
        default String subject() {
            return "clock of " + host();
        }

        @Override
        default boolean isPossibleIn(DeploymentKind kind) {
            return kind == DeploymentKind.SIMULATED_LAB;
        }
    }

    /** Ends every process of the host at once, as SIGKILL does. The host resets their connections, and refuses new ones. */
    @WireName("KillHost")
    @Line("kill host01")
    @Does(Change.KILL)
    record KillHost(String host) implements OfHost {
        @Override
        public Optional<Fault> healedBy() {
            return Optional.of(new BootHost(host));
        }
    }

    /** Cuts the power of a host. Its processes end silently: no connection is closed, reset or refused until the host boots. */
    @WireName("PowerOffHost")
    @Line("power off host01")
    @Does(Change.KILL)
    record PowerOffHost(String host) implements OfHost {
        @Override
        public Optional<Fault> healedBy() {
            return Optional.of(new BootHost(host));
        }
    }

    /** Starts every ended node of the host again from its files. */
    @WireName("BootHost")
    @Line("boot host01")
    @Does(Change.BOOT)
    record BootHost(String host) implements OfHost {}

    /** Stops scheduling every process of the host, as a machine does that swaps or is moved to another one. */
    @WireName("PauseHost")
    @Line("pause host01")
    @Does(Change.PAUSE)
    record PauseHost(String host) implements OfHost {
        @Override
        public Optional<Fault> healedBy() {
            return Optional.of(new ResumeHost(host));
        }
    }

    @WireName("ResumeHost")
    @Line("resume host01")
    @Does(Change.RESUME)
    record ResumeHost(String host) implements OfHost {}

    /** Deletes the data of every killed node of the host. The nodes keep their identities when they are booted. */
    @WireName("EmptyHost")
    @Line("empty host01")
    @Does(Change.EMPTY)
    record EmptyHost(String host) implements OfHost {}

    /** Gives a host whose nodes are all dead another address, as machines and containers get one when they are replaced; its nodes have it when they are booted. */
    @WireName("MoveHost")
    @Line("move host01")
    @Does(Change.MOVE)
    record MoveHost(String host) implements OfHost {}

    /** Ends one process; its host lives on. */
    @WireName("KillNode")
    @Line("kill host01 node 1")
    @Does(Change.KILL)
    record KillNode(NodeId node) implements OfNode {
        @Override
        public Optional<Fault> healedBy() {
            return Optional.of(new BootNode(node));
        }
    }

    @WireName("BootNode")
    @Line("boot host01 node 1")
    @Does(Change.BOOT)
    record BootNode(NodeId node) implements OfNode {}

    /** Stops scheduling a process, as SIGSTOP does. */
    @WireName("PauseNode")
    @Line("pause host01 node 1")
    @Does(Change.PAUSE)
    record PauseNode(NodeId node) implements OfNode {
        @Override
        public Optional<Fault> healedBy() {
            return Optional.of(new ResumeNode(node));
        }
    }

    @WireName("ResumeNode")
    @Line("resume host01 node 1")
    @Does(Change.RESUME)
    record ResumeNode(NodeId node) implements OfNode {}

    /** Boots what is killed, resumes what is paused, and ends every {@link Lasting} fault. */
    @WireName("HealAll")
    @Line("heal")
    @Does(Change.HEAL)
    record HealAll() implements OfProcesses {
        @Override
        public boolean isFor(String host, NodeId node) {
            return true;
        }
    }

    /** Blocks all traffic between these hosts and the others, in both directions. */
    @WireName("Partition")
    @Line("cut off host01")
    record Partition(List<String> hosts) implements Cut {
        public Partition {
            hosts = List.copyOf(hosts);
        }
    }

    /** A one-way partition: blocks traffic from these hosts to the others, but not the reverse. */
    @WireName("Mute")
    @Line("mute host01")
    record Mute(List<String> hosts) implements Cut {
        public Mute {
            hosts = List.copyOf(hosts);
        }
    }

    /** Ends every {@link Cut}. */
    @WireName("HealPartition")
    @Line("connect")
    record HealPartition() implements Connection {}

    /**
     * Makes the line of one host slower than the network between the others: every message from it or to it takes that much longer.
     *
     * @param minMicros at least 1
     * @param maxMicros not below {@code minMicros}
     * @param lossPerMillion chance of a lost packet, 0 … 1,000,000
     */
    @WireName("SlowLine")
    @Line({"delay host01 80 120", "delay host01 80 120 2%"})
    record SlowLine(String host, long minMicros, long maxMicros, int lossPerMillion) implements OfLine {
        /** @throws IllegalArgumentException if a value is out of its range */
        public SlowLine {
            new NetworkLatency(minMicros, maxMicros, lossPerMillion);
        }

        /** The latency and loss added to each message. */
        public NetworkLatency delay() {
            return new NetworkLatency(minMicros, maxMicros, lossPerMillion);
        }

        @Override
        public Optional<Fault> healedBy() {
            return Optional.of(new HealLine(host));
        }
    }

    /**
     * Limits the bandwidth of a host's network link.
     *
     * @param kilobytesPerSecond in each direction, at least 1
     */
    @WireName("NarrowLine")
    @Line("limit host01 100")
    record NarrowLine(String host, int kilobytesPerSecond) implements OfLine {
        /** @throws IllegalArgumentException if nothing would get through */
        public NarrowLine {
            if (kilobytesPerSecond < 1) {
                throw new IllegalArgumentException("Not a bandwidth: " + kilobytesPerSecond + " KB/s");
            }
        }

        @Override
        public Optional<Fault> healedBy() {
            return Optional.of(new HealLine(host));
        }
    }

    @WireName("HealLine")
    @Line({"delay host01 off", "limit host01 off"})
    record HealLine(String host) implements OfLine {}

    /** Fills the disk of a host, so that file writes of its nodes fail. */
    @WireName("FullDisk")
    @Line("disk host01 full")
    record FullDisk(String host) implements OfDisk {
        @Override
        public Optional<Fault> healedBy() {
            return Optional.of(new HealDisk(host));
        }
    }

    /**
     * Makes the disk of a host slow.
     *
     * @param syncMicros the duration of each fsync
     */
    @WireName("SlowDisk")
    @Line("disk host01 slow 500")
    record SlowDisk(String host, long syncMicros) implements OfDisk {
        /** @throws IllegalArgumentException if the delay is less than 1 µs */
        public SlowDisk {
            if (syncMicros < 1) {
                throw new IllegalArgumentException("Not a delay: " + syncMicros + " µs");
            }
        }

        @Override
        public Optional<Fault> healedBy() {
            return Optional.of(new HealDisk(host));
        }
    }

    @WireName("HealDisk")
    @Line("disk host01 ok")
    record HealDisk(String host) implements OfDisk {}

    /**
     * Sets the clock of a host wrong, for all its nodes.
     *
     * @param aheadMicros below 0 for a clock that is behind, 0 for the right time
     */
    @WireName("WrongClock")
    @Line({"clock host01 +30", "clock host01 ok"})
    record WrongClock(String host, long aheadMicros) implements OfClock {
        @Override
        public Optional<Fault> healedBy() {
            return aheadMicros == 0 ? Optional.empty() : Optional.of(new WrongClock(host, 0));
        }
    }

    /**
     * Sets the latency and packet loss of the whole network.
     *
     * @param minMicros at least 1
     * @param maxMicros not below {@code minMicros}
     * @param lossPerMillion chance of a lost packet, 0 … 1,000,000
     */
    @WireName("Weather")
    @Line({"delay 80 120", "delay 80 120 2%", "delay off"})
    record NetworkLatency(long minMicros, long maxMicros, int lossPerMillion) implements OfNetwork {
        /** A quiet data centre: 100 to 400 µs one way, nothing lost. */
        public static final NetworkLatency QUIET = new NetworkLatency(100, 400, 0);

        private static final int MILLION = 1_000_000;

        @Override
        public String subject() {
            return "weather";
        }

        /** @throws IllegalArgumentException if a value is out of its range */
        public NetworkLatency {
            if (minMicros < 1 || maxMicros < minMicros || lossPerMillion < 0 || lossPerMillion > MILLION) {
                throw new IllegalArgumentException("Not a latency: " + minMicros + " to " + maxMicros + " µs, loss "
                        + lossPerMillion + " per million");
            }
        }

        @Override
        public Optional<Fault> healedBy() {
            return equals(QUIET) ? Optional.empty() : Optional.of(QUIET);
        }
    }
}
