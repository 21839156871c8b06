package org.clusterarium.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.clusterarium.model.trace.NewsKind;
import org.junit.jupiter.api.Test;

class PictureChoiceTest {
    @Test
    void aChoiceIsReadFromItsOwnText() {
        PictureChoice choice = PictureChoice.DEFAULT
                .withRing(true)
                .withNews(PictureChoice.Follow.of(NewsKind.FAILURE, "B"))
                .withMessage(2)
                .withSeenBy(Optional.of("01:6379"))
                .withEpochs(true);

        assertThat(choice.text()).isEqualTo("layout ring\nnews failure B\nmessage 2\nseen by 01:6379\nepochs");
        assertThat(PictureChoice.read(choice.text(), 1)).isEqualTo(choice);
        assertThat(PictureChoice.read("", 1)).isEqualTo(PictureChoice.DEFAULT);
    }

    @Test
    void blanksAndCapitalsDoNotMatterExceptInNames() {
        assertThat(PictureChoice.read("  Seen  BY A2 \r\n\r\nNEWS None\r\n", 1).text())
                .isEqualTo("news none\nseen by A2");
    }

    @Test
    void aWrongLineIsNamed() {
        assertThatThrownBy(() -> PictureChoice.read("layout ring\nnews rumour", 7))
                .isInstanceOfSatisfying(
                        ExperimentProblem.class,
                        problem -> assertThat(problem.line()).isEqualTo(8))
                .hasMessageContaining("'rumour' is not known", "suspicion");
        assertThatThrownBy(() -> PictureChoice.read("layout star", 1))
                .hasMessageContaining("layout hosts, layout ring");
    }
}
