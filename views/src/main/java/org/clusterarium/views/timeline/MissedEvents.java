package org.clusterarium.views.timeline;

import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.moment.MomentViewModel;

/** Collects the serious events (silence, kill, FAIL, promotion) that occur while the user is away from the window. Needs no UI toolkit. */
public final class MissedEvents {
    private static final Set<MarkKind> SERIOUS =
            EnumSet.of(MarkKind.SILENT, MarkKind.KILLED, MarkKind.FAIL, MarkKind.PROMOTED);
    private static final long POLL_INTERVAL_MICROS = 1_000_000;

    /** Identifies an event, so that it counts once even if several nodes report it. */
    private record Subject(MarkKind kind, NodeId node) {}

    private final MomentViewModel moment;
    private final Map<Subject, Mark> missed = new LinkedHashMap<>();
    private final ReadOnlyIntegerWrapper count = new ReadOnlyIntegerWrapper();

    /** Empty while the user is at the window. */
    private OptionalLong collectedUntilMicros = OptionalLong.empty();

    private long untilPollMicros;

    public MissedEvents(MomentViewModel moment) {
        this.moment = moment;
    }

    /** The number of serious events since the user left the window; 0 while it is in use. */
    public ReadOnlyIntegerProperty count() {
        return count.getReadOnlyProperty();
    }

    /** Starts collecting, because the user has left the window. */
    public void leave() {
        collectedUntilMicros = moment.deployment().get().stream()
                .mapToLong(shown -> shown.nowMicros())
                .findFirst();
    }

    /** Stops collecting, because the user is back. Returns the missed events in order. */
    public List<Mark> comeBack() {
        collect();
        List<Mark> all = List.copyOf(missed.values());
        missed.clear();
        count.set(0);
        collectedUntilMicros = OptionalLong.empty();
        return all;
    }

    /** Collects new events once a second. Called every frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        untilPollMicros -= elapsedWallMicros;
        if (untilPollMicros <= 0) {
            untilPollMicros = POLL_INTERVAL_MICROS;
            collect();
        }
    }

    private void collect() {
        if (collectedUntilMicros.isEmpty()) {
            return;
        }
        moment.deployment().get().ifPresent(shown -> {
            long now = shown.nowMicros();
            addSerious(Mark.of(shown.timeline().events(collectedUntilMicros.getAsLong(), now)));
            collectedUntilMicros = OptionalLong.of(now);
        });
        count.set(missed.size());
    }

    private void addSerious(Collection<Mark> marks) {
        for (Mark mark : marks) {
            if (SERIOUS.contains(mark.kind())) {
                NodeId subject = mark.kind() == MarkKind.FAIL ? mark.other().orElse(mark.lane()) : mark.lane();
                missed.putIfAbsent(new Subject(mark.kind(), subject), mark);
            }
        }
    }
}
