package org.clusterarium.app.engine.monitor.truth;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.app.engine.monitor.truth.RealSite.Node;
import org.clusterarium.app.engine.monitor.truth.RealWriter.Subject;
import org.clusterarium.model.availability.Span;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;

/** Plays scripts on real servers, in real time. It is a program, because it needs a {@link RealNetwork} to itself. */
final class RealPlay {
    static final String REPORT = "report";

    /**
     * A script is played only if it has no other events. The rest need a disk, a clock or a line that a test can spoil, or a monitor that can be suspended without
     * its writer.
     */
    private static final Set<What> PLAYED = EnumSet.of(
            What.KILL,
            What.RESTART_EMPTY,
            What.STOP,
            What.KILL_HOST,
            What.STOP_HOST,
            What.CUT_OFF,
            What.MUTE,
            What.FULL_MEMORY,
            What.PAUSE_WRITES,
            What.PAUSE_ALL,
            What.FORBID_WRITES,
            What.FORBID_READS,
            What.MIN_REPLICAS,
            What.PROMOTE,
            What.RESHARD,
            What.FAILOVER,
            What.JOIN,
            What.REMOVE,
            What.OBSERVER_DELAY,
            What.OBSERVER_LOSES_ROUTE,
            What.OBSERVER_CLOSES_CONNECTIONS,
            What.OBSERVER_STARTS);

    private static final Set<What> PROBED = EnumSet.of(What.PAUSE_WRITES, What.FORBID_WRITES, What.FORBID_READS);
    private static final long IDLE_MILLIS = 12_000;
    private static final long PROBED_MILLIS = 45_000;
    private static final long CALM_MICROS = 6_000_000;
    private static final long SETTLING_MICROS = 60_000_000;

    final World.Script script;
    final List<Event> events;
    final WatchedServers watched;
    final RealSite site;
    private final RealNetwork network;
    private final Path folder;
    private final Map<Event, List<Subject>> movedSlots = new HashMap<>();
    private final RealWriter writer;
    private final RealOperator operator;

    /** Each node once for each fault that keeps it from running. */
    private final List<Node> held = new ArrayList<>();

    private final Set<Node> stopped = new HashSet<>();
    private final Map<Event, Span> played = new LinkedHashMap<>();
    final long startMicros;

    private RealPlay(World.Script script, RealSite site, RealNetwork network, Path folder) {
        this.script = script;
        this.site = site;
        this.network = network;
        this.folder = folder;
        events = shortened(script);
        int moved = 0;
        for (Event event : events) {
            if (event.what() == What.RESHARD && script.shape().isCluster()) {
                int shard = event.who().index();
                int last = site.firstSlot(shard + 1) - 1 - moved;
                moved += event.amount();
                movedSlots.put(
                        event,
                        IntStream.range(0, event.amount())
                                .mapToObj(i -> new Subject(shard, last - i))
                                .toList());
            }
        }
        watched = new WatchedServers(has(What.OBSERVER_DELAY));
        writer = new RealWriter(
                site, movedSlots.values().stream().flatMap(List::stream).toList());
        operator = new RealOperator(site, writer);
        Await.until("the writer is served", 30, writer::isCalm);
        startMicros = nowMicros();
    }

    static boolean canPlay(World.Script script) {
        return script.events().stream().map(Event::what).allMatch(PLAYED::contains);
    }

    /** Each line of the input has a seed, a {@link TestServer} and an empty folder. That folder gets the {@link #REPORT}, which is complete once it exists. */
    public static void main(String[] arguments) throws IOException {
        RealNetwork network = new RealNetwork();
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            String[] words = line.split(" ", 3);
            World.Script script = World.draw(Long.parseLong(words[0]));
            Path folder = Path.of(words[2]);
            String report;
            try (RealSite site = new RealSite(script.shape(), TestServer.valueOf(words[1]), folder)) {
                site.form();
                warmUp(site, folder);
                report = new RealPlay(script, site, network, folder).run().report();
            }
            Files.move(Files.writeString(folder.resolve("draft"), report), folder.resolve(REPORT));
        }
        System.exit(0);
    }

    /** A monitor that still loads its classes would miss the first events. */
    private static void warmUp(RealSite site, Path folder) {
        try (WatchedServers first = new WatchedServers(false)) {
            first.start(site.seeds(), false, folder);
            Await.until("a monitor knows the state", 60, first::isCalm);
        }
    }

    /** The clock of the monitor. */
    static long nowMicros() {
        return System.currentTimeMillis() * 1_000;
    }

    static void pause(Duration length) {
        try {
            Thread.sleep(length);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Cuts each time in which nothing begins or ends, to what the servers and the monitor need to take it in. */
    private static List<Event> shortened(World.Script script) {
        NavigableMap<Long, Long> moments = new TreeMap<>(Map.of(0L, 0L));
        LongStream borders =
                script.events().stream().flatMapToLong(event -> LongStream.of(event.atMillis(), event.endMillis()));
        for (long border : borders.sorted().toArray()) {
            long before = moments.lastKey();
            long longest = script.events().stream()
                    .filter(event -> event.atMillis() <= before && border <= event.endMillis())
                    .mapToLong(event -> PROBED.contains(event.what())
                            ? PROBED_MILLIS
                            : IDLE_MILLIS + 2_000L * script.shape().timeoutSeconds())
                    .reduce(IDLE_MILLIS, Math::max);
            moments.put(border, moments.get(before) + Math.min(border - before, longest));
        }
        return script.events().stream()
                .map(event -> {
                    long at = moments.get(event.atMillis());
                    return new Event(
                            at, event.what(), event.who(), moments.get(event.endMillis()) - at, event.amount());
                })
                .toList();
    }

    boolean has(What what) {
        return events.stream().anyMatch(event -> event.what() == what);
    }

    /** Whether such an event really lasted at some time in the span. A late start lasts from the beginning. */
    boolean had(Predicate<What> kind, long fromMicros, long toMicros) {
        return played.entrySet().stream()
                .anyMatch(one -> kind.test(one.getKey().what())
                        && one.getValue().earliestMicros() <= toMicros
                        && fromMicros <= one.getValue().latestMicros());
    }

    private RealChecks run() {
        try (watched;
                writer;
                operator) {
            if (!has(What.OBSERVER_STARTS)) {
                watched.start(site.seeds(), script.isHidden(), folder);
            }
            playEvents();
            settle();
        }
        Set<String> kept = writer.readBack();
        return new RealChecks(
                this,
                writer.attempts().entrySet().stream()
                        .map(one -> new RealKeys(script.shape().isCluster(), one.getKey(), one.getValue()))
                        .toList(),
                kept);
    }

    private void playEvents() {
        NavigableMap<Long, List<Runnable>> agenda = new TreeMap<>();
        for (Event event : events) {
            agenda.computeIfAbsent(event.atMillis(), _ -> new ArrayList<>()).add(() -> {
                long beganMicros = event.what() == What.OBSERVER_STARTS ? 0 : nowMicros();
                List<Runnable> ends = begin(event);
                agenda.computeIfAbsent(event.atMillis() + event.forMillis(), _ -> new ArrayList<>())
                        .add(() -> {
                            ends.forEach(Runnable::run);
                            played.put(event, new Span(beganMicros, nowMicros()));
                        });
            });
        }
        while (!agenda.isEmpty()) {
            Map.Entry<Long, List<Runnable>> next = agenda.pollFirstEntry();
            pause(Duration.ofMillis(next.getKey() - (nowMicros() - startMicros) / 1_000));
            next.getValue().forEach(Runnable::run);
        }
    }

    /** Waits until servers and monitor have been calm for a while. Some scripts leave a fault that nothing heals. */
    private void settle() {
        long healedMicros = nowMicros();
        long calmSinceMicros = healedMicros;
        pause(Duration.ofSeconds(1));
        operator.undoAll();
        while (nowMicros() - calmSinceMicros < CALM_MICROS && nowMicros() - healedMicros < SETTLING_MICROS) {
            pause(Duration.ofMillis(100));
            calmSinceMicros = operator.isIdle() && writer.isCalm() && watched.isCalm() ? calmSinceMicros : nowMicros();
        }
    }

    /** Returns what ends the event. */
    private List<Runnable> begin(Event event) {
        List<Node> nodes = nodes(event.who());
        return switch (event.what().group) {
            case FAULT ->
                nodes.stream().flatMap(node -> harm(event.what(), node)).toList();
            case SETTING ->
                nodes.stream()
                        .filter(node -> !node.isSentinel())
                        .map(server -> operator.set(event, server))
                        .toList();
            case OPERATION -> {
                nodes.stream().findFirst().ifPresent(server -> operate(event, server));
                yield List.of();
            }
            case OBSERVER -> disturb(event, nodes);
        };
    }

    private Stream<Runnable> harm(What what, Node node) {
        String host = node.address().host();
        return switch (what) {
            case CUT_OFF, MUTE -> Stream.of(network.cutOff(host, what == What.MUTE));
            case KILL_HOST ->
                Stream.concat(
                        Stream.of(network.switchOff(host)),
                        site.on(host).stream().map(one -> hold(What.KILL, one)));
            case STOP_HOST -> site.on(host).stream().map(one -> hold(What.STOP, one));
            default -> Stream.of(hold(what, node));
        };
    }

    private Runnable hold(What what, Node node) {
        RedisProcess process = node.process();
        held.add(node);
        if (what != What.STOP) {
            stopped.remove(node);
            process.kill();
        } else if (process.isAlive() && stopped.add(node)) {
            process.pause();
        }
        if (what == What.RESTART_EMPTY) {
            RealSite.empty(node);
        }
        return () -> {
            held.remove(node);
            if (!held.contains(node) && stopped.remove(node)) {
                process.resume();
            } else if (!held.contains(node)
                    && !process.isAlive()
                    && site.members().contains(node)) {
                process.launchAgain();
            }
        };
    }

    private void operate(Event event, Node server) {
        switch (event.what()) {
            case RESHARD -> operator.reshard(movedSlots.getOrDefault(event, List.of()));
            case FAILOVER -> operator.failOver(event, server);
            case JOIN -> {
                List<String> hosts = IntStream.range(0, script.shape().hosts())
                        .mapToObj(RealNetwork::host)
                        .toList();
                for (int i = 0; i < event.amount(); i++) {
                    String host = hosts.get((hosts.indexOf(server.address().host()) + 1 + i) % hosts.size());
                    if (site.on(host).isEmpty() || !held.containsAll(site.on(host))) {
                        operator.join(i, host, server);
                    }
                }
            }
            case REMOVE -> {
                if (!held.contains(server)) {
                    operator.remove(event, server);
                }
            }
            default -> throw new IllegalArgumentException("Not an operation: " + event);
        }
    }

    private List<Runnable> disturb(Event event, List<Node> nodes) {
        List<Runnable> ends = new ArrayList<>();
        switch (event.what()) {
            case OBSERVER_DELAY ->
                nodes.stream().map(node -> watched.proxy(node.address())).forEach(proxy -> {
                    proxy.delay(Duration.ofMillis(event.amount()));
                    ends.add(() -> proxy.delay(Duration.ZERO));
                });
            case OBSERVER_LOSES_ROUTE ->
                nodes.forEach(node -> ends.add(network.loseObserverRoute(watched.entrance(node.address()))));
            case OBSERVER_CLOSES_CONNECTIONS -> operator.closeObserverConnections();
            case OBSERVER_STARTS -> watched.start(site.seeds(), script.isHidden(), folder);
            default -> throw new IllegalArgumentException("Not played: " + event);
        }
        return ends;
    }

    private List<Node> nodes(Who who) {
        return switch (who.role()) {
            case MASTER -> List.of(writer.master(who.index()));
            case REPLICA ->
                site.servers(who.index()).stream()
                        .filter(server -> !server.equals(writer.master(who.index())))
                        .limit(1)
                        .toList();
            case SHARD -> site.servers(who.index());
            case SENTINEL ->
                site.sentinels().stream().skip(who.index()).limit(1).toList();
            case ALL -> site.members();
        };
    }

    String seconds(long micros) {
        return String.format(Locale.ROOT, "%.3f s", Math.max(-1, (micros - startMicros) / 1e6));
    }
}
