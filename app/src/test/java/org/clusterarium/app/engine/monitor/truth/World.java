package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.embeddednode.node.Inspection;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;

/**
 * A simulated deployment, what happens to it and to its observer, and the {@link Truth} about it. It shares no code with the monitor. Equal scripts with equal
 * observers give equal runs. Addresses that it returns have no bus port.
 */
final class World {
    static final long EVENTS_MICROS = 120_000_000;
    static final long HEALED_MICROS = 60_000_000;

    /** By then everything that a fault held back has arrived. */
    private static final long SECOND_HEALING_MICROS = 10_000_000;

    /**
     * All that decides a run.
     *
     * @param seed for the randomness of nodes and network
     * @param isHidden whether nobody looks at the observer's window
     * @param playMicros how long the play lasts
     */
    record Script(long seed, Shape shape, boolean isHidden, boolean hasWriter, List<Event> events, long playMicros) {
        Script {
            events = List.copyOf(events);
        }

        Script(long seed, Shape shape, boolean isHidden, boolean hasWriter, List<Event> events) {
            this(seed, shape, isHidden, hasWriter, events, EVENTS_MICROS + HEALED_MICROS);
        }

        /** Ends the play early. An event that has not ended by then is not healed. */
        Script endingAt(int seconds) {
            return new Script(seed, shape, isHidden, hasWriter, events, seconds * 1_000_000L);
        }

        /** A script by hand: shown, and with a writer. */
        static Script of(Shape shape, Event... events) {
            return new Script(1, shape, false, true, List.of(events));
        }

        Script hidden() {
            return new Script(seed, shape, true, hasWriter, events, playMicros);
        }

        Script withWriter(boolean writes) {
            return new Script(seed, shape, isHidden, writes, events, playMicros);
        }

        Script without(int index) {
            List<Event> rest = new ArrayList<>(events);
            rest.remove(index);
            return new Script(seed, shape, isHidden, hasWriter, rest, playMicros);
        }

        /** A late start is one of them. */
        boolean hasObserverFaults() {
            return events.stream().anyMatch(event -> event.what().group == Event.Group.OBSERVER);
        }

        /** Whether there is nothing but faults of the observer and orderly operations. */
        boolean isOrderly() {
            return events.stream()
                    .map(event -> event.what().group)
                    .allMatch(group -> group == Event.Group.OBSERVER || group == Event.Group.OPERATION);
        }

        @Override
        public String toString() {
            return "seed " + seed + ": " + shape + (isHidden ? ", hidden" : ", shown")
                    + (hasWriter ? ", with a writer" : ", idle")
                    + events.stream().map(event -> "\n" + event).collect(Collectors.joining());
        }
    }

    /** The program under test, as far as the world acts on it. Every call comes from an event of the simulation. */
    interface Observer {
        /** Called once; its other faults may come before. */
        void start();

        /** Delays its link to a node; 0 heals. */
        void delay(NodeAddress node, long micros);

        void loseRoute(NodeAddress node);

        void restoreRoute(NodeAddress node);

        void closeConnections();

        void sleep(long micros);
    }

    private record Span(long fromMicros, long toMicros) {}

    private final Script script;
    private final Site site;
    private final Truth truth;
    private final Faults faults;
    private final OtherClient client;
    private final List<NodeAddress> seeds;
    private final List<List<SlotClass>> movedByEvent = new ArrayList<>();
    private final List<Span> disturbances = new ArrayList<>();
    private long startMicros;

    static Script draw(long seed) {
        return ScriptDraw.of(seed);
    }

    /** Forms the deployment, which is healthy afterwards. */
    World(Script script) {
        this.script = script;
        site = new Site(script.shape(), script.seed());
        truth = new Truth(site);
        faults = new Faults(site, truth);
        client = new OtherClient(site, truth, faults);
        for (Event event : script.events()) {
            int slots = event.what() == What.RESHARD && script.shape().isCluster() ? event.amount() : 0;
            movedByEvent.add(Stream.generate(() -> truth.setApart(event.who().index()))
                    .limit(slots)
                    .toList());
        }
        truth.begin();
        seeds = switch (script.shape().kind()) {
            case CLUSTER ->
                Stream.of(0, 1)
                        .flatMap(shard -> nodes(Who.master(shard)).stream())
                        .map(Site::address)
                        .toList();
            case SENTINELS -> sentinels();
            case REPLICATION -> servers().stream().limit(2).toList();
        };
        startMicros = simulation().nowMicros();
    }

    Script script() {
        return script;
    }

    Simulation simulation() {
        return site.simulation;
    }

    /** What a user would type: two masters of a cluster, the Sentinels, or else the master and a replica. */
    List<NodeAddress> seeds() {
        return seeds;
    }

    /** All servers so far, also those that have joined or were removed. */
    List<NodeAddress> servers() {
        return site.servers().stream().map(Site::address).toList();
    }

    List<NodeAddress> sentinels() {
        return site.sentinels().stream().map(Site::address).toList();
    }

    Truth truth() {
        return truth;
    }

    /** When the play began; the times of events count from here. */
    long startMicros() {
        return startMicros;
    }

    /**
     * Whether at some time in the span the observer had not started, had a fault of its own, or had a slow or narrow line to a host. What it needs to recover
     * afterwards is not included.
     */
    boolean isObserverDisturbed(long fromMicros, long toMicros) {
        return disturbances.stream().anyMatch(span -> span.fromMicros() <= toMicros && fromMicros <= span.toMicros());
    }

    /** Plays two minutes of events, heals everything, and plays one more, unless the script ends earlier. */
    void play(Observer observer) {
        Simulation simulation = simulation();
        startMicros = simulation.nowMicros();
        long lateMicros = script.events().stream()
                .filter(event -> event.what() == What.OBSERVER_STARTS)
                .mapToLong(event -> event.atMillis() * 1000)
                .min()
                .orElse(0);
        disturbances.add(new Span(Long.MIN_VALUE, startMicros + lateMicros - 1));
        simulation.after(lateMicros, observer::start);
        for (int i = 0; i < script.events().size(); i++) {
            Event event = script.events().get(i);
            List<SlotClass> moved = movedByEvent.get(i);
            simulation.after(
                    event.atMillis() * 1000,
                    () -> simulation.after(
                            (event.endMillis() - event.atMillis()) * 1000, begin(event, moved, observer)));
        }
        simulation.after(EVENTS_MICROS + 1, this::heal);
        simulation.after(EVENTS_MICROS + SECOND_HEALING_MICROS, this::heal);
        SlowWriter writer = new SlowWriter(site, truth);
        if (script.hasWriter()) {
            writer.start();
        }
        simulation.runFor(script.playMicros());
        truth.wrote(writer.finish());
    }

    /** Every event has ended by itself; this heals what they left behind. */
    private void heal() {
        simulation().nodes().forEach(faults::revive);
        client.undoAll();
    }

    /** Returns what ends the event. */
    private Runnable begin(Event event, List<SlotClass> moved, Observer observer) {
        List<SimulatedNode> nodes = nodes(event.who());
        if (nodes.isEmpty()) {
            return () -> {};
        }
        boolean slowsClients = event.what() == What.SLOW_LINE || event.what() == What.NARROW_LINE;
        if (slowsClients || (event.what().group == Event.Group.OBSERVER && event.what() != What.OBSERVER_STARTS)) {
            disturbances.add(new Span(simulation().nowMicros(), startMicros + event.endMillis() * 1000));
        }
        return switch (event.what().group) {
            case FAULT -> faults.begin(event, nodes);
            case SETTING -> {
                List<Runnable> ends = nodes.stream()
                        .filter(node -> !Site.isSentinel(node))
                        .map(server -> client.set(event, server))
                        .toList();
                yield () -> ends.forEach(Runnable::run);
            }
            case OPERATION -> {
                operate(event, nodes.getFirst(), moved);
                yield () -> {};
            }
            case OBSERVER -> disturb(event, nodes.stream().map(Site::address).toList(), observer);
        };
    }

    private void operate(Event event, SimulatedNode server, List<SlotClass> moved) {
        switch (event.what()) {
            case RESHARD -> client.reshard(moved, event.forMillis() * 1000);
            case FAILOVER -> client.failOver(event, server);
            case JOIN -> client.join(event, server);
            case REMOVE -> client.remove(event, server);
            default -> throw new IllegalArgumentException("Not an operation: " + event);
        }
    }

    private static Runnable disturb(Event event, List<NodeAddress> nodes, Observer observer) {
        switch (event.what()) {
            case OBSERVER_DELAY -> {
                nodes.forEach(node -> observer.delay(node, event.amount() * 1000L));
                return () -> nodes.forEach(node -> observer.delay(node, 0));
            }
            case OBSERVER_LOSES_ROUTE -> {
                nodes.forEach(observer::loseRoute);
                return () -> nodes.forEach(observer::restoreRoute);
            }
            case OBSERVER_CLOSES_CONNECTIONS -> observer.closeConnections();
            case OBSERVER_SLEEPS -> observer.sleep((event.endMillis() - event.atMillis()) * 1000);
            default -> {
                // the start is scheduled by the play
            }
        }
        return () -> {};
    }

    private List<SimulatedNode> nodes(Who who) {
        return switch (who.role()) {
            case MASTER -> truth.shard(who.index()).master().stream().toList();
            case REPLICA -> replicas(who.index()).limit(1).toList();
            case SHARD ->
                Stream.concat(truth.shard(who.index()).master().stream(), replicas(who.index()))
                        .toList();
            case SENTINEL ->
                site.sentinels().stream().skip(who.index()).limit(1).toList();
            case ALL ->
                Stream.concat(site.members().stream(), site.sentinels().stream())
                        .toList();
        };
    }

    /** In a cluster a killed replica is not among them, because it follows nobody. */
    private Stream<SimulatedNode> replicas(int shard) {
        SlotClass slots = truth.shard(shard);
        if (!script.shape().isCluster()) {
            return site.members(shard).stream().filter(server -> !slots.isClaimedBy(server));
        }
        Optional<NodeAddress> master = slots.master().map(Site::address);
        return site.members().stream()
                .filter(server -> master.isPresent()
                        && Site.inspect(server).flatMap(Inspection::master).equals(master));
    }
}
