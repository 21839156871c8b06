package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.lesson.Lesson.Choice;
import org.clusterarium.views.lesson.Lesson.Page;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

class LessonReaderTest {
    private static final List<String> IDS = LessonCatalog.IDS;

    private static final String LESSON = """
            <!--
            minutes: 3
            lab: sentinel
            clock: real
            hosts: 4
            -->
            # Power

            ## Who takes over?

            Think **first**.

            [( )] Nobody
            [(X)] A replica

            ```experiment
            kill host01
            ```

            ## Why

            - one
            - two
            """;

    @Test
    void aLessonIsMarkdownWithQuestionsAndExperiments() {
        Lesson lesson = LessonReader.read(LESSON);

        assertThat(lesson.title()).isEqualTo("Power");
        assertThat(lesson.minutes()).isEqualTo(3);
        assertThat(lesson.lab()).isEqualTo(new NewLab(NewLab.Kind.SENTINELS, false, 4, 1, 2, 3, 5_000, 0));
        assertThat(lesson.pages()).extracting(Page::title).containsExactly("Who takes over?", "Why");
        Page first = lesson.pages().getFirst();
        assertThat(first.blocks().get(1))
                .isEqualTo(new Lesson.Question(List.of(new Choice("Nobody", false), new Choice("A replica", true))));
        assertThat(first.experiment())
                .contains(new Experiment(List.of(new Experiment.Do(new Fault.KillHost("host01")))));
    }

    @Test
    void anErrorIsReportedWithItsLine() {
        assertProblem(LESSON.replace("kill host01", "kill"), 17);
        assertProblem(LESSON.replace("minutes:", "length:"), 2);
        assertProblem(LESSON.replace("[( )] Nobody", "[(X)] Nobody"), 13);
        assertProblem(LESSON.replace("[(X)] A replica", "A replica"), 14);
        assertProblem(LESSON.replace("# Power", "Power"), 1);
        assertProblem(LESSON.replace("hosts: 4", "hosts: four"), 5);
        assertProblem(LESSON.replace("hosts: 4", "masters: 0"), 5);
        assertProblem(LESSON.replace("hosts: 4", "timeout: 5"), 5);
        assertProblem(LESSON.replace("hosts: 4", "port: 50000"), 5);
        assertProblem(LESSON.replace("hosts: 4", "sentinels: 0"), 5);
        assertProblem(LESSON.replace("hosts: 4", "masters: 2").replace("lab: sentinel", "lab: cluster"), 5);
    }

    private static void assertProblem(String text, int line) {
        assertThatThrownBy(() -> LessonReader.read(text))
                .isInstanceOfSatisfying(
                        ExperimentProblem.class,
                        problem -> assertThat(problem.line()).isEqualTo(line));
    }

    @ParameterizedTest
    @FieldSource("IDS")
    void bothLanguagesHaveTheSameExperimentsAndAnswers(String id) {
        Lesson english = LessonCatalog.lesson(id, Locale.ENGLISH);
        Lesson chinese = LessonCatalog.lesson(id, Locale.SIMPLIFIED_CHINESE);

        assertThat(chinese.lab()).isEqualTo(english.lab());
        assertThat(chinese.title()).isNotEqualTo(english.title());
        assertThat(chinese.pages())
                .extracting(Page::experiment)
                .isEqualTo(english.pages().stream().map(Page::experiment).toList());
        assertThat(chinese.pages())
                .extracting(Page::picture)
                .isEqualTo(english.pages().stream().map(Page::picture).toList());
        assertThat(rightAnswers(chinese)).isEqualTo(rightAnswers(english));
        assertThat(goals(chinese)).isEqualTo(goals(english));
        assertThat(LessonCatalog.Chapter.CHALLENGES.ids().contains(id) ? goals(english) : rightAnswers(english))
                .isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void theCourseComesFirstIsNumberedAndTakesNinetyMinutes(String language) {
        List<String> ids = LessonCatalog.Chapter.COURSE.ids();
        List<Lesson> course = ids.stream()
                .map(id -> LessonCatalog.lesson(id, Locale.forLanguageTag(language)))
                .toList();

        assertThat(IDS).startsWith(ids.toArray(String[]::new)).doesNotHaveDuplicates();
        assertThat(course)
                .allSatisfy(lesson -> assertThat(lesson.title()).startsWith(course.indexOf(lesson) + 1 + ". "));
        assertThat(course.stream().mapToInt(Lesson::minutes).sum()).isEqualTo(90);
    }

    private static List<Lesson.Block> goals(Lesson lesson) {
        return lesson.pages().stream()
                .flatMap(page -> page.blocks().stream())
                .filter(Lesson.ChallengeBlock.class::isInstance)
                .toList();
    }

    private static List<Integer> rightAnswers(Lesson lesson) {
        return lesson.pages().stream()
                .flatMap(page -> page.blocks().stream())
                .filter(Lesson.Question.class::isInstance)
                .map(block -> ((Lesson.Question) block)
                        .choices().stream().map(Choice::isRight).toList().indexOf(true))
                .toList();
    }
}
