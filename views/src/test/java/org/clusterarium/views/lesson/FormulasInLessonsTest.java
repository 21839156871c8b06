package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.clusterarium.model.lesson.ExperimentProblem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormulasInLessonsTest {
    private static String html(String markdown) {
        Lesson lesson = LessonReader.read("# Title\n## Page\n\n" + markdown + "\n");
        return ((Lesson.Prose) lesson.pages().getFirst().blocks().getFirst()).html();
    }

    @Test
    void aFormulaStandsInItsLine() {
        assertThat(html("It needs $\\lfloor \\frac n2 \\rfloor + 1$ votes."))
                .contains("It needs <math><mrow><mo>⌊</mo><mfrac><mi>n</mi><mn>2</mn></mfrac><mo>⌋</mo><mo>+</mo>"
                        + "<mn>1</mn></mrow></math> votes.");
    }

    @Test
    void orOnALineOfItsOwn() {
        assertThat(html("$$\nx_i^{14} < \\sqrt{16384}\n$$"))
                .contains("<math display=\"block\"><mrow><msubsup><mi>x</mi><mi>i</mi><mn>14</mn></msubsup>"
                        + "<mo>&lt;</mo><msqrt><mn>16384</mn></msqrt></mrow></math>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"It costs $5 or $10.", "From $5-$10.", "`echo $a$b`", "A $ sign, and `$HOME`", "\\$x\\$"})
    void pricesAndCodeStayText(String text) {
        assertThat(html(text)).contains("$").doesNotContain("<math");
    }

    @Test
    void noMarkupGetsIntoAPage() {
        assertThat(html("$\\text{</math><script>}$ <b>bold</b> [go](javascript:alert(1))"))
                .doesNotContain("<script", "<b>", "javascript:");
    }

    @ParameterizedTest
    @CsvSource({
        "\\input{/etc/passwd}, \\input is not known",
        "\\frac{1}, ends too early",
        "{a, is not closed",
        "a}, too many",
        "a^^b, ^ is not possible",
        "\\sqrt[3]{8}, square root only",
        "{{{{{{{{{{{{{{{{{{{{{a}}}}}}}}}}}}}}}}}}}}}, nested too deeply"
    })
    void aMistakeIsReportedWithItsLine(String tex, String reason) {
        assertThatThrownBy(() -> html("$" + tex + "$"))
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        ExperimentProblem.class,
                        problem -> assertThat(problem.line()).isEqualTo(4));
    }
}
