package org.clusterarium.model.history;

import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;

/** The last period in which no server answered. A change that the first answers show can have happened at any time in it. */
final class LastSilence {
    /** The connections come back one by one, within this time. */
    private static final long RECONNECT_MICROS = 5_000_000;

    /** A poll notices a silent server within this time after its last answer. */
    private static final long NOTICE_MICROS = 10_000_000;

    private long fromMicros;
    private long untilMicros = Long.MIN_VALUE / 2;

    /** Takes the next recorded state, which held until the given moment. */
    void note(DeploymentSnapshot state, long nextMicros) {
        if (!state.nodes().isEmpty() && state.nodes().keySet().stream().noneMatch(state::answers)) {
            fromMicros = state.timeMicros() - untilMicros > RECONNECT_MICROS ? lastAnswersMicros(state) : fromMicros;
            untilMicros = nextMicros;
        }
    }

    /** When the servers were last seen. A silence is noticed only seconds later. Leaves out those that had stopped long before. */
    private static long lastAnswersMicros(DeploymentSnapshot silent) {
        return silent.nodes().values().stream()
                .mapToLong(NodeStatus::asOfMicros)
                .filter(micros -> silent.timeMicros() - micros <= NOTICE_MICROS)
                .reduce(silent.timeMicros(), Math::min);
    }

    /** The earliest time of a change that was not in a state, and was found at the given moment. */
    long earliestChangeMicros(DeploymentSnapshot before, long foundMicros) {
        return foundMicros - untilMicros <= RECONNECT_MICROS ? fromMicros : before.timeMicros();
    }
}
