package org.clusterarium.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationJournal;
import org.clusterarium.model.operation.OperationJournal.JournalEntry;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.Shape;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The code of each commit has written the files in its folder: every kind of step twice with different values, and every kind of event. {@code every-value.txt} has
 * these values as that code printed them. Never change the files to make this test pass.
 */
class EarlierFormatsTest {
    static final List<String> COMMITS = List.of("587f9d35", "f3112da4", "ffe57a52", "6f1bef2b", "bb92fbe0");

    @ParameterizedTest
    @FieldSource("COMMITS")
    void everyValueIsReadAsItWasWritten(String commit) throws IOException {
        Plan plan = plan(text(commit, "every-step.clusterarium-plan"));
        OperationJournal journal = journal(text(commit, "every-event.journal"));
        List<String> written = text(commit, "every-value.txt").lines().toList();

        List<Object> read = new ArrayList<>(List.of(plan.kind(), plan.madeFor()));
        read.addAll(plan.nodes());
        read.addAll(plan.steps());
        plan.balance().ifPresent(balance -> read.add(Optional.of(balance)));
        if (!plan.unreached().isEmpty()) {
            read.add(plan.unreached());
        }
        read.addAll(journal.operation().before().nodes());
        journal.entries().forEach(entry -> read.add(entry.event()));

        assertThat(journal.operation().plan()).isEqualTo(plan);
        assertThat(journal.operation().before().shape()).isEqualTo(Shape.CLUSTER);
        assertThat(journal.entries().getFirst().timeMillis()).isEqualTo(1_799_433_389_061L);
        assertThat(journal.state().metForeignKeys()).isTrue();
        assertThat(read).zipSatisfy(written, (value, earlier) -> {
            // a record may have gained fields at its end, and the reason of a failure was a text at first
            String known = earlier.replace("reason=BUSYKEY", "reason=Reason[what=SAID, facts=[BUSYKEY");
            assertThat(withSortedFlags(value.toString()))
                    .startsWith(withSortedFlags(known).replaceFirst("]$", ""));
        });
    }

    /** A set prints its elements in any order. */
    private static String withSortedFlags(String value) {
        return value.replace("FAIL, REPLICA", "REPLICA, FAIL");
    }

    @Test
    void anEarlierSettingIsSavedWithoutATrialAsItWasThen() throws IOException {
        assertThat(plan(text("ffe57a52", "every-step.clusterarium-plan")).steps())
                .filteredOn(PlanStep.Configure.class::isInstance)
                .hasSize(2)
                .allMatch(step -> step instanceof PlanStep.Configure set && set.rewrite() && !set.isTrial());
    }

    @Test
    void aFailureWhoseCodeIsGoneKeepsItsMeaning() throws IOException {
        assertThat(journal(text("ffe57a52", "replaced-codes.journal")).entries().stream()
                        .map(JournalEntry::event)
                        .filter(OperationEvent.Failed.class::isInstance)
                        .map(event -> ((OperationEvent.Failed) event).reason().text()))
                .containsExactly(
                        "slots [1-5, 16001]: another node owns the slot now",
                        "node " + "a".repeat(40) + " owns slots now: 1-5",
                        "The node is not reachable: " + "b".repeat(40),
                        "source: NOPERM");
    }

    @ParameterizedTest
    @FieldSource("COMMITS")
    void aPlanThatIsCutOffIsRefused(String commit) throws IOException {
        String text = text(commit, "every-step.clusterarium-plan");
        // without its last line, a plan of the latest layout is a whole plan of the layout before
        int wholeEarlier = text.indexOf("unreached ");

        for (int length = 0; length < text.length(); length += 7) {
            String cut = text.substring(0, length);
            if (length != wholeEarlier) {
                assertThatExceptionOfType(MalformedTextException.class).isThrownBy(() -> plan(cut));
            }
        }
    }

    @ParameterizedTest
    @FieldSource("COMMITS")
    void aJournalLosesOnlyItsTornLine(String commit) throws IOException {
        String text = text(commit, "every-event.journal");
        List<JournalEntry> all = journal(text).entries();

        OperationJournal torn = journal(text.substring(0, text.length() - 3));

        assertThat(torn.torn()).isTrue();
        assertThat(torn.entries()).isEqualTo(all.subList(0, all.size() - 1));
    }

    @Test
    void aJournalOfALaterReleaseIsRefusedAsSuch() {
        assertThatExceptionOfType(MalformedTextException.class)
                .isThrownBy(() -> journal("clusterarium-journal " + (EarlierFormats.PRESENT + 1) + " and more\n"))
                .withMessageContaining("a later release of Clusterarium wrote this journal");
    }

    private static String text(String commit, String file) throws IOException {
        return Files.readString(Path.of("src/test/resources/earlier", commit, file));
    }

    private static Plan plan(String text) throws IOException {
        return Plan.file().read(new StringReader(text));
    }

    private static OperationJournal journal(String text) throws IOException {
        return OperationJournal.read(new StringReader(text));
    }
}
