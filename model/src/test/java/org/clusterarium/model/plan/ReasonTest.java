package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.StringReader;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.LineReader;
import org.clusterarium.model.text.LineWriter;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Journals keep reasons as codes with facts, so that a window in another language words them anew. */
class ReasonTest {
    private static final NodeId NODE = new NodeId("0123456789abcdef0123456789abcdef01234567");

    @ParameterizedTest
    @MethodSource("org.clusterarium.model.plan.ReasonCode#all")
    void everyReasonSurvivesAJournal(ReasonCode what) throws IOException {
        Object[] facts = new Object
                [(int) Pattern.compile("\\{\\d+")
                        .matcher(what.sentence())
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .count()];
        Arrays.fill(facts, NODE);
        Reason reason = Reason.of(what, facts);
        assertThat(writtenAndRead(reason)).isEqualTo(reason);
    }

    @Test
    void factsKeepTheirTypes() throws IOException {
        Reason inner = Reason.of(StepObstacle.SAID, "ERR a line\nthat ends, 100 %");
        Reason reason = Reason.of(
                MoveObstacle.SLOTS_FAILED,
                SlotSet.of(new SlotRange(5, 9)),
                List.of(inner, Reason.of(StepObstacle.ATTEMPTS, inner, 5L)),
                List.of(NODE),
                "");
        assertThat(writtenAndRead(reason)).isEqualTo(reason);
        assertThat(reason.all()).extracting(Reason::what).contains(StepObstacle.SAID, StepObstacle.ATTEMPTS);
    }

    private static Reason writtenAndRead(Reason reason) throws IOException {
        StringBuilder text = new StringBuilder();
        RecordCodec<Reason> codec = new RecordCodec<>(Reason.class);
        codec.write(reason, new LineWriter(text, false).begin("why"));
        LineReader lines = new LineReader("Journal", new StringReader(text.toString()), new TextLimits(1_000, 1, 0));
        assertThat(lines.nextLine()).isTrue();
        assertThat(lines.word()).isEqualTo("why");
        return codec.read(lines);
    }

    @Test
    void aFactThatLooksLikeAPlaceholderStaysAsItIs() {
        assertThat(Reason.of(MoveObstacle.SLOTS_FAILED, "user:{1}", "$1").text())
                .contains("user:{1}", "$1");
    }

    @Test
    void factsThatAreNestedTooDeeplyAreRefused() throws IOException {
        Object facts = "deep";
        for (int level = 0; level < InputLimit.NESTING.count(); level++) {
            facts = List.of(facts);
        }
        StringBuilder text = new StringBuilder();
        RecordCodec<Nested> codec = new RecordCodec<>(Nested.class);
        codec.write(new Nested(facts), new LineWriter(text, false).begin(""));
        LineReader lines =
                new LineReader("Journal", new StringReader(text.toString()), TextLimits.of(InputLimit.JOURNAL_LINES));
        assertThat(lines.nextLine()).isTrue();

        assertThatExceptionOfType(MalformedTextException.class)
                .isThrownBy(() -> codec.read(lines))
                .withMessageContaining(InputLimit.NESTING.rule());
    }

    public record Nested(Object facts) {}
}
