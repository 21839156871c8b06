package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.trace.Timeline;

/** A script that was played to its end, with each snapshot of its monitor. */
record Play(WatchedWorld watched, List<DeploymentSnapshot> snapshots, List<Keys> keys) {
    /** The timeline of a hidden deployment keeps only its last minute. */
    private static final long COPY_MICROS = 10_000_000;

    /** @param check of which kind it is */
    record Fault(String check, String text) {}

    static Play of(World.Script script) {
        return of(script, (_, _) -> {});
    }

    /** @param view gets the timeline and the present moment every ten seconds */
    static Play of(World.Script script, ObjLongConsumer<Timeline> view) {
        World world = new World(script);
        NavigableMap<Long, DeploymentSnapshot> snapshots = new TreeMap<>();
        try (WatchedWorld watched = new WatchedWorld(world)) {
            for (long micros = COPY_MICROS; micros <= script.playMicros(); micros += COPY_MICROS) {
                world.simulation().after(micros, () -> copy(watched, snapshots, view));
            }
            world.play(watched);
            return new Play(watched, new ArrayList<>(snapshots.values()), Keys.of(world));
        }
    }

    private static void copy(
            WatchedWorld watched, NavigableMap<Long, DeploymentSnapshot> snapshots, ObjLongConsumer<Timeline> view) {
        if (!watched.statuses().isEmpty()) {
            view.accept(watched.session().timeline(), watched.time().nowMicros());
            watched.session()
                    .timeline()
                    .snapshots(snapshots.isEmpty() ? 0 : snapshots.lastKey(), Long.MAX_VALUE)
                    .forEach(snapshot -> snapshots.put(snapshot.timeMicros(), snapshot));
        }
    }

    World world() {
        return watched.world();
    }

    Fault fault(String check, long atMicros, Object what) {
        return new Fault(check, "at " + seconds(atMicros) + ": " + what);
    }

    String seconds(long micros) {
        return String.format(Locale.ROOT, "%.3f s", (micros - world().startMicros()) / 1e6);
    }
}
