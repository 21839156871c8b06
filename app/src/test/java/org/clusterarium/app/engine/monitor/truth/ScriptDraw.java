package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.embeddednode.config.ServerVersion;

/** Draws the script of a seed. Most scripts are short, so that a failure is easy to read. */
final class ScriptDraw {
    private static final List<What> OF_PROCESSES = List.of(
            What.KILL,
            What.KILL,
            What.RESTART_EMPTY,
            What.STOP,
            What.KILL_HOST,
            What.STOP_HOST,
            What.CUT_OFF,
            What.CUT_OFF,
            What.MUTE);

    /** Gives the observer a quiet start. */
    private static final int FIRST_MILLIS = 10_000;

    private static final int LAST_MILLIS = 95_000;

    /** Operations that overlap are not orderly any more. Sentinels need that long to turn a former master into a replica. */
    private static final int OPERATION_GAP_MILLIS = 30_000;

    private final SplittableRandom random;
    private final Shape shape;
    private final List<Event> events = new ArrayList<>();

    private ScriptDraw(long seed) {
        random = new SplittableRandom(seed);
        shape = drawShape();
    }

    static World.Script of(long seed) {
        return new ScriptDraw(seed).script(seed);
    }

    private World.Script script(long seed) {
        boolean isHidden = random.nextInt(3) == 0;
        boolean hasWriter = random.nextBoolean();
        int mood = random.nextInt(100);
        if (mood < 10) {
            observerFaults(pick(1, 2, 3));
        } else {
            if (mood < 22) {
                operations();
            } else {
                troubles();
            }
            if (random.nextInt(100) < 45) {
                observerFaults(pick(1, 1, 1, 2));
            }
        }
        events.sort(Comparator.comparingLong(Event::atMillis));
        return new World.Script(seed, shape, isHidden, hasWriter, events);
    }

    private Shape drawShape() {
        Shape drawn = switch (random.nextInt(10)) {
            case 0, 1, 2, 3, 4 ->
                Shape.cluster().withReplicas(pick(0, 1, 1, 1, 1, 1, 1, 2)).withFullCoverage(random.nextBoolean());
            case 5, 6, 7, 8 -> Shape.sentinels(pick(1, 1, 2, 3)).withReplicas(pick(1, 2));
            default -> Shape.replication().withReplicas(pick(0, 1, 2, 2));
        };
        return drawn.withVersion(pick(ServerVersion.values()))
                .withHosts(pick(3, 6))
                .withTimeoutSeconds(pick(2, 5, 5, 15));
    }

    private void operations() {
        int count = pick(1, 1, 2, 3);
        for (int i = 0; i < count; i++) {
            events.add(event(FIRST_MILLIS + i * (OPERATION_GAP_MILLIS + 5_000) + random.nextInt(5_000), operation()));
        }
    }

    private void troubles() {
        int count = pick(1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 3, 3, 3, 4, 7);
        for (int i = 0; i < count; i++) {
            int kind = random.nextInt(100);
            What what = kind < 40
                    ? pick(OF_PROCESSES)
                    : kind < 60 ? any(Event.Group.FAULT) : kind < 88 || i == 0 ? any(Event.Group.SETTING) : operation();
            events.add(event(moment(), what));
        }
    }

    private void observerFaults(int count) {
        if (random.nextInt(4) == 0 && !events.isEmpty()) {
            events.add(event(during(events.getFirst()), What.OBSERVER_STARTS));
            return;
        }
        for (int i = 0; i < count; i++) {
            events.add(event(
                    moment(),
                    pick(
                            What.OBSERVER_DELAY,
                            What.OBSERVER_DELAY,
                            What.OBSERVER_LOSES_ROUTE,
                            What.OBSERVER_LOSES_ROUTE,
                            What.OBSERVER_CLOSES_CONNECTIONS,
                            What.OBSERVER_SLEEPS)));
        }
    }

    private What operation() {
        return shape.isCluster()
                ? any(Event.Group.OPERATION)
                : pick(What.FAILOVER, What.FAILOVER, What.JOIN, What.REMOVE);
    }

    private What any(Event.Group group) {
        return pick(Stream.of(What.values()).filter(what -> what.group == group).toList());
    }

    /** Often near another event, because that is where the rules meet. */
    private long moment() {
        if (events.isEmpty() || random.nextInt(5) < 2) {
            return random.nextLong(FIRST_MILLIS, LAST_MILLIS);
        }
        return Math.max(FIRST_MILLIS, during(pick(events)) - pick(0, 0, 3_000));
    }

    private long during(Event event) {
        return Math.min(LAST_MILLIS + 15_000, event.atMillis() + random.nextLong(Math.max(1, event.forMillis())));
    }

    private Event event(long atMillis, What what) {
        return new Event(atMillis, what, who(what), what.lasts() ? duration() : 0, amount(what));
    }

    /** Shorter than a poll, about as long as the servers' timeout, or long enough for everything to settle. */
    private long duration() {
        long timeout = shape.timeoutSeconds() * 1000L;
        return switch (random.nextInt(10)) {
            case 0 -> random.nextLong(50, 1_000);
            case 1, 2 -> random.nextLong(1_000, 5_000);
            case 3, 4 -> random.nextLong(timeout / 2, timeout * 2);
            default -> random.nextLong(10_000, 50_000);
        };
    }

    private Who who(What what) {
        int shard = random.nextInt(shape.masters());
        Who master = Who.master(shard);
        Who other = shape.kind() == Shape.Kind.SENTINELS && random.nextBoolean()
                ? Who.sentinel(random.nextInt(3))
                : Who.replica(shard);
        return switch (what) {
            case SLOW_NETWORK, LOSSY_NETWORK, OBSERVER_CLOSES_CONNECTIONS, OBSERVER_SLEEPS, OBSERVER_STARTS -> Who.ALL;
            case OBSERVER_DELAY, OBSERVER_LOSES_ROUTE -> pick(master, master, other, Who.shard(shard), Who.ALL);
            case PROMOTE, FAILOVER, REMOVE -> Who.replica(shard);
            case RESHARD, JOIN -> master;
            case FULL_MEMORY, FORBID_WRITES, FORBID_READS, MIN_REPLICAS -> pick(master, master, Who.shard(shard));
            case PAUSE_WRITES, PAUSE_ALL -> pick(master, master, master, Who.replica(shard));
            case KILL, STOP, RESTART_EMPTY -> pick(master, master, master, master, other, other, Who.shard(shard));
            default -> pick(master, master, other);
        };
    }

    private int amount(What what) {
        return switch (what) {
            case SLOW_LINE, SLOW_NETWORK, SLOW_DISK -> pick(50, 300, 1_000, 3_000);
            case NARROW_LINE -> pick(5, 20, 100);
            case LOSSY_NETWORK -> pick(2, 10, 40);
            case WRONG_CLOCK -> pick(-20, -3, 3, 20);
            case MIN_REPLICAS -> pick(1, shape.replicas() + 1);
            case RESHARD -> pick(1, 3, 8);
            case FAILOVER, REMOVE -> pick(0, 1);
            case JOIN -> pick(1, 1, 2, 8);
            case OBSERVER_DELAY -> random.nextInt(100, 3_001);
            default -> 0;
        };
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
