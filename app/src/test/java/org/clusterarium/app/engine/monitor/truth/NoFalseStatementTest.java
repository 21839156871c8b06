package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.check.Situation;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.timeline.Phase;
import org.junit.jupiter.api.Test;

/**
 * Runs the production monitor against drawn worlds, and compares all that it says with the truth. {@code -Dtruth.first} and {@code -Dtruth.seeds} choose other
 * seeds.
 */
class NoFalseStatementTest {
    private static final long FIRST_SEED = Long.getLong("truth.first", 0);
    private static final int SEEDS = Integer.getInteger("truth.seeds", 10);

    static List<Play.Fault> faults(Play play) {
        return Stream.of(
                        LedgerChecks.of(play).stream(),
                        StatementChecks.of(play).stream(),
                        new LossChecks(play.watched())
                                .failure().map(text -> new Play.Fault("lost writes", text)).stream())
                .flatMap(some -> some)
                .toList();
    }

    /** Every tenth seed is played a second time, while views read it. */
    static List<Play.Fault> faultsOf(World.Script script) {
        Play play = Play.of(script);
        List<Play.Fault> faults = new ArrayList<>(faults(play));
        if (script.seed() % 10 == 0
                && !statements(play).equals(statements(Play.of(script, NoFalseStatementTest::look)))) {
            faults.add(new Play.Fault("unequal plays", "the second play has other statements"));
        }
        return faults;
    }

    private static void look(Timeline timeline, long nowMicros) {
        Phase.of(timeline, nowMicros);
        FailoverStory.latest(timeline, nowMicros);
        Situation.at(timeline, nowMicros);
    }

    private static List<?> statements(Play play) {
        Timeline timeline = play.watched().session().timeline();
        return List.of(
                play.snapshots().stream().map(DeploymentSnapshot::stretches).toList(),
                play.watched().statuses(),
                play.watched().notifications(),
                Phase.of(timeline, timeline.endMicros()));
    }

    @Test
    void theMonitorSaysNothingFalse() {
        Map<String, List<Long>> failedSeeds = new TreeMap<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            for (String check : faultsOf(World.draw(seed)).stream()
                    .map(Play.Fault::check)
                    .distinct()
                    .toList()) {
                failedSeeds.computeIfAbsent(check, _ -> new ArrayList<>()).add(seed);
            }
        }

        assertThat(failedSeeds.entrySet().stream()
                        .map(kind -> "\n## " + kind.getKey() + ", seeds " + kind.getValue() + "\n"
                                + shortest(World.draw(kind.getValue().getFirst()), kind.getKey())))
                .isEmpty();
    }

    /** Leaves out each event that the fault does not need. */
    private static String shortest(World.Script script, String check) {
        for (int i = script.events().size() - 1; i >= 0 && !Boolean.getBoolean("truth.whole"); i--) {
            if (faultsOf(script.without(i)).stream()
                    .anyMatch(fault -> fault.check().equals(check))) {
                script = script.without(i);
            }
        }
        return script + "\n"
                + faultsOf(script).stream()
                        .filter(fault -> fault.check().equals(check))
                        .findFirst()
                        .orElseThrow()
                        .text();
    }
}
