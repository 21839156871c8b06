package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.Test;

class LessonPictureTest {
    private static final String LESSON = """
            # News

            ## Ring

            ```picture
            layout ring
            seen by A
            ```

            [( )] No
            [(X)] Yes

            ## Hosts

            Text.
            """;
    private static final PictureChoice RING =
            PictureChoice.DEFAULT.withRing(true).withSeenBy(Optional.of("A"));

    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Runnable::run);
    private final LessonViewModel lesson = window.lesson();
    private final ObjectProperty<PictureChoice> picture = window.selection().picture();

    @Test
    void eachPageChoosesItsPicture() {
        lesson.open(LessonReader.read(LESSON));
        assertThat(picture.get()).isEqualTo(RING);
        assertThat(lesson.current().blocks()).hasSize(1);

        lesson.turnPage(1);
        assertThat(picture.get()).isEqualTo(PictureChoice.DEFAULT);
        lesson.turnPage(-1);
        assertThat(picture.get()).isEqualTo(RING);
        lesson.close();
        assertThat(picture.get()).isEqualTo(PictureChoice.DEFAULT);
    }

    @Test
    void theTeachersChoiceStaysUntilThePageChanges() {
        lesson.open(LessonReader.read(LESSON));
        picture.set(RING.withEpochs(true));

        lesson.vote(1);
        assertThat(picture.get()).isEqualTo(RING.withEpochs(true));
        lesson.revise(LessonReader.read(LESSON.replace("seen by A", "seen by B")));
        assertThat(picture.get()).isEqualTo(RING.withSeenBy(Optional.of("B")));
    }

    @Test
    void aMistakeIsReportedWithItsLine() {
        assertThatThrownBy(() -> LessonReader.read(LESSON.replace("seen by A", "seen A")))
                .isInstanceOfSatisfying(
                        ExperimentProblem.class,
                        problem -> assertThat(problem.line()).isEqualTo(7));
    }
}
