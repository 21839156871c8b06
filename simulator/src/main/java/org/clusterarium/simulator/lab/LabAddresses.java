package org.clusterarium.simulator.lab;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.NewLab;

/**
 * Where the hosts and nodes of a lab live. Every host has a loopback address of its own (127.0.0.11, .12, …) and the same ports; where
 * those addresses cannot be bound (macOS), all share 127.0.0.1 and differ by port.
 *
 * @param hosts in the order of their numbers
 * @param nodes in the order of host and port; the host is the host's name
 * @param sentinels likewise
 */
public record LabAddresses(List<Host> hosts, List<Candidate> nodes, List<Candidate> sentinels) {
    private static final int FIRST_HOST_NUMBER = 11;
    private static final String SHARED_ADDRESS = "127.0.0.1";
    private static final int LOWEST_FREE_BASE = 10_000;
    /** Linux gives the ports from here on to outgoing connections. Any connection could take such a port while its node starts or is dead. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final int ATTEMPTS = 200;

    public LabAddresses {
        hosts = List.copyOf(hosts);
        nodes = List.copyOf(nodes);
        sentinels = List.copyOf(sentinels);
    }

    /**
     * Chooses addresses that are free at this moment.
     *
     * @throws LabStartException if a port of the options is in use, or if no free ports are found
     */
    public static LabAddresses choose(LabOptions options) throws LabStartException {
        if (options.basePort() == 0) {
            return onFreePorts(options, Set.of());
        }
        LabAddresses addresses = at(options, options.basePort(), hasOwnAddresses(options));
        Optional<String> taken = addresses.firstInUse();
        if (taken.isPresent()) {
            throw new LabStartException("The port " + taken.get() + " is in use by another program or lab. Close it, or"
                    + " choose other ports with --base-port (0 takes free ones)");
        }
        return addresses;
    }

    /**
     * Returns these hosts and nodes once more, on free ports that these addresses do not have.
     *
     * @throws LabStartException if no free ports are found
     */
    public LabAddresses onOtherPorts(LabOptions options) throws LabStartException {
        return onFreePorts(options, ports());
    }

    private static LabAddresses onFreePorts(LabOptions options, Set<Integer> reserved) throws LabStartException {
        boolean ownAddresses = hasOwnAddresses(options);
        int span = Collections.max(at(options, LOWEST_FREE_BASE, ownAddresses).ports()) - LOWEST_FREE_BASE;
        // leave room for the nodes that the user adds
        int highestBase = FIRST_EPHEMERAL_PORT - span - NewLab.MAX_NODES;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int base = ThreadLocalRandom.current().nextInt(LOWEST_FREE_BASE, highestBase);
            LabAddresses addresses = at(options, base, ownAddresses);
            if (Collections.disjoint(addresses.ports(), reserved)
                    && addresses.firstInUse().isEmpty()) {
                return addresses;
            }
        }
        throw new LabStartException("No free ports were found between " + LOWEST_FREE_BASE + " and " + highestBase
                + "; choose a base port yourself (--base-port)");
    }

    private static boolean hasOwnAddresses(LabOptions options) {
        return IntStream.range(0, options.hosts()).allMatch(host -> LabPorts.exists(hostAddress(host)));
    }

    /** Whether the hosts differ by their ports only. */
    boolean isShared() {
        return hosts.getFirst().address().equals(SHARED_ADDRESS);
    }

    private Stream<NodeAddress> all() {
        return Stream.concat(nodes.stream(), sentinels.stream()).map(Candidate::address);
    }

    private Set<Integer> ports() {
        return all().flatMapToInt(LabPorts::of).boxed().collect(Collectors.toSet());
    }

    /** The first port that is in use, as {@code ip:port}. */
    private Optional<String> firstInUse() {
        return all().flatMap(node -> LabPorts.of(node)
                        .filter(port -> !LabPorts.isFree(node.host(), port))
                        .mapToObj(port -> node.host() + ":" + port))
                .findFirst();
    }

    /** The addresses of a simulation, where every port is free. */
    public static LabAddresses simulated(LabOptions options) {
        int usual = options.isCluster() ? LabOptions.DEFAULT.basePort() : LabOptions.SENTINELS.basePort();
        return at(options, options.basePort() == 0 ? usual : options.basePort(), true);
    }

    /**
     * Lays out the addresses without checking whether they are free.
     *
     * @param ownAddresses whether every host has an address of its own
     */
    public static LabAddresses at(LabOptions options, int basePort, boolean ownAddresses) {
        List<Host> hosts = new ArrayList<>();
        List<Candidate> nodes = new ArrayList<>();
        for (int host = 0; host < options.hosts(); host++) {
            String name = String.format(Locale.ROOT, "host%02d", host + 1);
            String address = ownAddresses ? hostAddress(host) : SHARED_ADDRESS;
            hosts.add(new Host(name, address));
            int firstPort = ownAddresses ? basePort : basePort + host * options.nodesPerHost();
            int onThisHost = (options.nodes() - host + options.hosts() - 1) / options.hosts();
            for (int i = 0; i < onThisHost; i++) {
                nodes.add(new Candidate(NodeAddress.of(address, firstPort + i), name, options.zoneOf(host)));
            }
        }
        return new LabAddresses(hosts, nodes, sentinels(options, basePort, hosts, ownAddresses));
    }

    /** Distributes the Sentinels over the hosts, round robin. */
    private static List<Candidate> sentinels(LabOptions options, int basePort, List<Host> hosts, boolean ownAddresses) {
        List<Candidate> sentinels = new ArrayList<>();
        for (int i = 0; i < options.sentinels(); i++) {
            Host host = hosts.get(i % hosts.size());
            int port = basePort + LabOptions.SENTINEL_PORT_OFFSET + (ownAddresses ? i / hosts.size() : i);
            sentinels.add(new Candidate(new NodeAddress(host.address(), port, 0), host.name()));
        }
        return sentinels;
    }

    /** The IPv4 address after the highest taken one, comparing only the last number. */
    public static String next(List<String> taken) {
        int highest = 0;
        String network = "127.0.0.";
        for (String address : taken) {
            int dot = address.lastIndexOf('.') + 1;
            if (dot > 0 && address.substring(dot).matches("[0-9]{1,3}")) {
                network = address.substring(0, dot);
                highest = Math.max(highest, Integer.parseInt(address.substring(dot)));
            }
        }
        return network + (highest + 1);
    }

    /** The address of a host that has its own; the first host has the number 0. */
    public static String hostAddress(int host) {
        return "127.0.0." + (FIRST_HOST_NUMBER + host);
    }
}
