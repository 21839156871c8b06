package org.clusterarium.screenshots.scene;

import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.lesson.FailoverScript;
import org.clusterarium.model.lesson.FailoverScript.Moment;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;

/** Simulated labs of three hosts at a moment of {@link FailoverScript}, for pictures. */
public final class PlayedLab {
    private static final long SECOND = 1_000_000;
    /** Every slot has been written to by then. */
    private static final long FILLING = 20 * SECOND;
    /** The interval at which the script's progress is checked. */
    private static final long STEP = SECOND / 100;

    private static final long TIMEOUT = 120 * SECOND;

    private PlayedLab() {}

    /** A lab at this moment. */
    public static VirtualLab at(Moment moment, long seed, Locale language) {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options(name(language), LabOptions.DEFAULT, seed));
        lab.runFor(FILLING);
        FailoverScript script = new FailoverScript(lab, failure -> {
            throw new IllegalStateException(failure);
        });
        long end = lab.nowMicros() + TIMEOUT;
        while (!script.reaches(moment)) {
            if (lab.nowMicros() > end) {
                throw new IllegalStateException("It never happens that " + moment.text());
            }
            if (lab.nowMicros() % SECOND < STEP) {
                // check for lost writes once a second, because nothing else does
                lab.verifyWrites();
            }
            lab.runFor(STEP);
        }
        return lab;
    }

    private static String name(Locale language) {
        return language.equals(Locale.ENGLISH) ? "three hosts" : "三台主机";
    }

    /** The first node that was promoted, if any. */
    static Optional<NodeId> promoted(VirtualLab lab) {
        return lab.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(TraceEvent.Promoted.class::isInstance)
                .map(event -> ((TraceEvent.Promoted) event).node())
                .findFirst();
    }

    /** When the first vote was cast, in microseconds of the lab's clock. */
    static long firstVote(VirtualLab lab) {
        return lab.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(TraceEvent.VoteGranted.class::isInstance)
                .mapToLong(TraceEvent::timeMicros)
                .findFirst()
                .orElseThrow();
    }
}
