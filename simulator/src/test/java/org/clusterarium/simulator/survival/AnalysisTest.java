package org.clusterarium.simulator.survival;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.survival.Outcome.Tally;
import org.clusterarium.simulator.survival.Outcome.Verdict;
import org.clusterarium.simulator.survival.Sighting.Answer;
import org.clusterarium.simulator.survival.Sighting.Cause;
import org.clusterarium.simulator.survival.Sighting.Hangup;
import org.junit.jupiter.api.Test;

/** The master "old" fails at 0 s, "new" replaces it at 3 s, and the lab repairs it at 8 s. The master "other" has the second shard. */
class AnalysisTest {
    private static final Play PLAY =
            new Play(TestedFault.MASTER_KILLED, "old", "new", new Play.Times(0, 3_000, 3_000, 8_000, 9_000, 10_000));
    private static final Map<String, SlotSet> MASTERS =
            Map.of("old", SlotSet.of(new SlotRange(0, 0)), "other", SlotSet.of(new SlotRange(1, 1)));

    private final List<Sighting> seen = new ArrayList<>();

    private static Answer write(long at, String server, String error) {
        Call call = new Call("SET", "key" + at, server.equals("other") ? 1 : 0, Call.Kind.WRITE);
        return new Answer(
                at,
                at,
                server,
                call,
                error,
                Optional.of(new Lineage.Position(server, at)).filter(any -> error.isEmpty()));
    }

    private void repeat(long from, long to, LongFunction<Sighting> sighting) {
        for (long at = from; at < to; at += 100) {
            seen.add(sighting.apply(at));
        }
    }

    private Outcome outcome(List<Answer> lost) {
        List<Sighting> calm = new ArrayList<>();
        for (long at = -1_000; at < 0; at += 100) {
            calm.addAll(List.of(write(at, "old", ""), write(at, "other", "")));
        }
        repeat(0, 10_000, at -> write(at, "other", ""));
        seen.sort(Comparator.comparingLong(Sighting::atMillis));
        return Analysis.of(PLAY, Usage.of(calm, 1_000, MASTERS), seen, lost);
    }

    @Test
    void anApplicationThatFollowsFailsOnlyWhileTheServersDo() {
        repeat(3_200, 10_000, at -> write(at, "new", ""));
        Outcome outcome = outcome(List.of());

        assertThat(outcome.summary()).isEqualTo("Master killed: failed for 3.2 s, lost 0 writes");
        assertThat(outcome.why())
                .containsExactly(
                        "new replaced the master old after 3.0 s.", "The application followed within a second.");
        assertThat(Limits.NONE.violations(outcome)).isEmpty();
        assertThat(new Limits(3_200, 0).violations(outcome)).isEmpty();
        assertThat(new Limits(3_000, 0).violations(outcome))
                .containsExactly("It failed for 3.2 s; the limit is 3.0 s.");
    }

    @Test
    void aDeadAddressIsNamedAlthoughOtherShardsWork() {
        repeat(0, 8_000, at -> new Hangup(at, at, "old", Cause.REFUSED, 0));
        repeat(8_500, 10_000, at -> write(at, "new", ""));
        Outcome outcome = outcome(List.of());

        assertThat(outcome.verdict()).isEqualTo(Verdict.LATE);
        assertThat(outcome.outageMillis()).isEqualTo(8_500);
        assertThat(outcome.errors()).containsExactly(new Tally("Connection refused", 80));
        assertThat(outcome.why())
                .endsWith(
                        "The application kept asking the dead address old for 5.0 s (50 attempts).",
                        "In that time it never asked another node for the new master.",
                        "It recovered only 0.5 s after the lab had undone the fault.");
    }

    @Test
    void aMissingTimeoutIsNamed() {
        seen.add(new Hangup(8_000, 10, "old", Cause.BY_SERVER, 1));
        seen.add(new Answer(
                5_000, 5_000, "other", new Call("CLUSTER SLOTS", "", 0, Call.Kind.TOPOLOGY), "", Optional.empty()));
        Outcome outcome = outcome(List.of());

        assertThat(outcome.verdict()).isEqualTo(Verdict.STUCK);
        assertThat(outcome.outageText()).isEqualTo("over 10.0 s");
        assertThat(outcome.why())
                .contains(
                        "The application waited for 5.0 s for answers from old, and never closed the silent connection.",
                        "In that time it asked only other for the topology (1 time).");
    }

    @Test
    void writesToTheOldMasterAreNoRecovery() {
        repeat(0, 9_000, at -> write(at, "old", ""));
        List<Answer> lost = Usage.only(Answer.class, seen).toList();
        repeat(9_000, 10_000, at -> write(at, "new", ""));
        Outcome outcome = outcome(lost);

        assertThat(outcome.outages()).isEmpty();
        assertThat(outcome.why())
                .contains(
                        "The application kept writing to the old master for 5.0 s.",
                        "The application sent 59 of them to the old master after the failover.");
        assertThat(new Limits(0, 89).violations(outcome))
                .containsExactly("The application recovered late.", "It lost 90 writes; the limit is 89.");
    }

    @Test
    void anApplicationThatFailsWhenTheOldMasterReturnsHasNotRecovered() {
        repeat(3_000, 8_000, at -> write(at, "new", ""));
        repeat(8_000, 10_000, at -> write(at, "old", "READONLY You can't write"));
        Outcome outcome = outcome(List.of());

        assertThat(outcome.verdict()).isEqualTo(Verdict.STUCK);
        assertThat(outcome.why()).contains("The application got READONLY from old for 2.1 s (20 times).");
    }

    @Test
    void anExitIsNamed() {
        seen.add(new Sighting.Exit(200, 3));

        assertThat(outcome(List.of()).why())
                .endsWith("The application ended with exit code 3, 0.2 s after the fault began.");
    }

    @Test
    void anApplicationThatCannotBeTestedLearnsWhy() {
        assertThat(IdleApplication.of(List.of(), 45_000, "a:1"))
                .contains("within 45.0 s", "never sent a command", "a:1");
        assertThat(IdleApplication.of(
                        List.of(write(1, "old", "MOVED 1 b:1"), new Sighting.Output(2, "Oh"), new Sighting.Exit(3, 1)),
                        3,
                        "a:1"))
                .contains("exit code 1", "never read or wrote", "set up for a cluster", "  Oh");
        assertThat(IdleApplication.of(List.of(write(1, "old", ""), new Sighting.Exit(3, 0)), 3, "a:1"))
                .contains("in a loop");
    }

    @Test
    void theOnlyWriteIsNamedIfTheReadsComeBackWithoutIt() {
        LongFunction<Sighting> read = at -> new Answer(
                at, at, at < 0 ? "old" : "new", new Call("GET", "k", 0, Call.Kind.READ), "", Optional.empty());
        List<Sighting> calm = new ArrayList<>();
        for (long at = -1_000; at < 0; at += 100) {
            calm.addAll(List.of(write(at, "old", ""), read.apply(at)));
        }
        repeat(3_200, 10_000, read);
        // a client without a slot map is redirected all the time
        repeat(
                3_200,
                10_000,
                at -> new Answer(
                        at, at, "other", new Call("GET", "k", 0, Call.Kind.READ), "MOVED 0 new", Optional.empty()));

        Outcome outcome = Analysis.of(PLAY, Usage.of(calm, 1_000, MASTERS), seen, List.of());

        assertThat(outcome.verdict()).isEqualTo(Verdict.PARTLY);
        assertThat(outcome.why()).anyMatch(sentence -> sentence.endsWith("never again with success: SET key*."));
    }

    @Test
    void aCommandThatNeverComesBackIsNamedAndIsNoRecovery() {
        List<Sighting> calm = new ArrayList<>();
        for (long at = -1_000; at < 0; at += 100) {
            calm.add(write(at, "old", ""));
            calm.add(new Answer(
                    at, at, "old", new Call("SET", "order:" + -at, 0, Call.Kind.WRITE), "", Optional.empty()));
        }
        repeat(3_200, 10_000, at -> write(at, "new", ""));

        Outcome outcome = Analysis.of(PLAY, Usage.of(calm, 1_000, MASTERS), seen, List.of());

        assertThat(outcome.verdict()).isEqualTo(Verdict.PARTLY);
        assertThat(outcome.why()).anyMatch(sentence -> sentence.endsWith("never again with success: SET order:*."));
        assertThat(Limits.NONE.violations(outcome)).containsExactly("The application recovered only in part.");
    }
}
