package org.clusterarium.simulator.survival;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.survival.Sighting.Answer;

/**
 * The application's regular traffic while the lab is healthy. It fails when one of these flows stops.
 *
 * @param flows the busiest first; empty if the application did too little
 * @param habits the commands that it sends regularly
 */
public record Usage(List<Flow> flows, List<Habit> habits) {
    private static final int MIN_COMMANDS = 3;
    /** Flows that are this many times slower than the busiest one are ignored: their pauses would look like outages. */
    private static final int MAX_INTERVAL_FACTOR = 10;

    /** A flow with at most this interval is kept, however busy the others are. */
    private static final int ALWAYS_KEPT_INTERVAL_MILLIS = 200;

    /**
     * The reads or the writes of one shard.
     *
     * @param master of the shard before the fault
     * @param intervalMillis between two commands, on average
     */
    public record Flow(String master, SlotSet slots, Call.Kind kind, long intervalMillis) {
        OptionalLong servedAt(List<Sighting> seen, long sinceMillis, String deposed) {
            return in(seen).filter(
                            answer -> kind == Call.Kind.READ || !answer.server().equals(deposed))
                    .mapToLong(Answer::atMillis)
                    .filter(at -> at >= sinceMillis)
                    .findFirst();
        }

        Stream<Answer> in(List<Sighting> seen) {
            return only(Answer.class, seen)
                    .filter(answer -> answer.isServed()
                            && answer.call().kind() == kind
                            && slots.contains(answer.call().slot()));
        }
    }

    /**
     * Derives the flows from the traffic before a fault.
     *
     * @param calm what the lab saw in that period
     * @param millis how long the period was
     * @param masters with their slots; outside a cluster, the master has all
     */
    public static Usage of(List<Sighting> calm, long millis, Map<String, SlotSet> masters) {
        List<Flow> flows = new ArrayList<>();
        masters.forEach((master, slots) -> {
            for (Call.Kind kind : List.of(Call.Kind.WRITE, Call.Kind.READ)) {
                long count = new Flow(master, slots, kind, 0).in(calm).count();
                if (count >= MIN_COMMANDS) {
                    flows.add(new Flow(master, slots, kind, Math.max(1, millis / count)));
                }
            }
        });
        flows.sort(Comparator.comparingLong(Flow::intervalMillis));
        return new Usage(
                flows.stream()
                        .filter(flow -> flow.intervalMillis()
                                <= Math.max(
                                        ALWAYS_KEPT_INTERVAL_MILLIS,
                                        MAX_INTERVAL_FACTOR * flows.getFirst().intervalMillis()))
                        .toList(),
                Habit.of(calm));
    }

    /** The master that gets most writes, or else most reads. There must be a flow. */
    public String busiestMaster() {
        return flows.stream()
                .filter(flow -> flow.kind() == Call.Kind.WRITE)
                .findFirst()
                .orElse(flows.getFirst())
                .master();
    }

    /**
     * When all flows ran again; empty if one did not.
     *
     * @param deposed a server whose writes do not count, because it was replaced; empty for none
     */
    public OptionalLong servedAt(List<Sighting> seen, long sinceMillis, String deposed) {
        long latest = sinceMillis;
        for (Flow flow : flows) {
            OptionalLong first = flow.servedAt(seen, sinceMillis, deposed);
            if (first.isEmpty()) {
                return first;
            }
            latest = Math.max(latest, first.getAsLong());
        }
        return OptionalLong.of(latest);
    }

    /** When the reads or the writes of each shard ran again, if no command has failed since. A flow that is still missing is then no longer sent. */
    OptionalLong partlyServedAt(List<Sighting> seen, long sinceMillis, String deposed) {
        long latest = sinceMillis;
        for (String master : flows.stream().map(Flow::master).distinct().toList()) {
            OptionalLong first = flows.stream()
                    .filter(flow -> flow.master().equals(master))
                    .flatMapToLong(flow -> flow.servedAt(seen, sinceMillis, deposed).stream())
                    .min();
            if (first.isEmpty()) {
                return first;
            }
            latest = Math.max(latest, first.getAsLong());
        }
        long since = latest;
        boolean stillFails =
                only(Answer.class, seen).anyMatch(answer -> answer.atMillis() > since && !answer.isRoutine());
        return stillFails ? OptionalLong.empty() : OptionalLong.of(since);
    }

    /** Returns a copy that also has these habits. A period between two faults is too short to show the rare ones again. */
    public Usage with(List<Habit> earlier) {
        Map<String, Habit> all = new TreeMap<>();
        Stream.concat(habits.stream(), earlier.stream()).forEach(habit -> all.putIfAbsent(habit.signature(), habit));
        return new Usage(flows, List.copyOf(all.values()));
    }

    /** The habits that have succeeded among these sightings. */
    public List<Habit> resumedHabits(List<Sighting> seen) {
        List<String> stopped = Habit.stopped(habits, seen, Long.MIN_VALUE, 0, Long.MAX_VALUE);
        return habits.stream()
                .filter(habit -> !stopped.contains(habit.signature()))
                .toList();
    }

    /** How long the lab must watch before it can tell that a habit has stopped, in milliseconds. */
    public long habitsMillis() {
        return habits.stream().mapToLong(Habit::absenceMillis).max().orElse(0);
    }

    /** Whether each habit has succeeded among these sightings. */
    public boolean hasResumedHabits(List<Sighting> seen) {
        return resumedHabits(seen).size() == habits.size();
    }

    /** The sightings of one kind. */
    public static <T extends Sighting> Stream<T> only(Class<T> kind, List<Sighting> seen) {
        return seen.stream().filter(kind::isInstance).map(kind::cast);
    }
}
