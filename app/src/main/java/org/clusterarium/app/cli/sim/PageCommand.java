package org.clusterarium.app.cli.sim;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.cli.base.NameChoice;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.app.launch.Console;
import org.clusterarium.app.page.InventedNames;
import org.clusterarium.app.page.LessonFolder;
import org.clusterarium.app.page.LessonGallery;
import org.clusterarium.app.page.LessonPage;
import org.clusterarium.app.page.WebPage;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.lesson.LessonReader;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sim page}. */
@Command(
        name = "page",
        description =
                "Saves a simulation as one HTML file: readers kill hosts in their browser, without a network and without this program.")
public final class PageCommand extends SimulationCommand {
    private static final String JAVASCRIPT =
            "For browsers that refuse the usual page, as some versions of Safari do. The simulation is slower there.";

    @Option(names = "--out", paramLabel = "FILE", required = true, description = "The HTML file to write.")
    private Path file = Path.of("");

    @Option(names = "--javascript", description = JAVASCRIPT)
    private boolean isJavaScript;

    @ArgGroup
    private final NameChoice names = new NameChoice();

    @Override
    protected int run() throws IOException {
        Scenario scenario = scenario(true);
        InventedNames invented = InventedNames.of(scenario);
        Scenario shown = names.replaces("page", invented.realNames()) ? invented.in(scenario) : scenario;
        AtomicFile.publish(file, WebPage.withLessonsBeside(file, WebPage.of(shown, kind(isJavaScript))));
        return saved(console, file);
    }

    private static WebPage.Kind kind(boolean isJavaScript) {
        return isJavaScript ? WebPage.Kind.JAVASCRIPT : WebPage.Kind.WASM;
    }

    private static int saved(Console console, Path file) {
        console.printResult(
                () -> new Saved(file), () -> console.println("Saved as " + file + ". Open it in a browser."));
        return 0;
    }

    record Saved(Path file) {}

    /** {@code sim lessons}. */
    @Command(
            name = "lessons",
            mixinStandardHelpOptions = true,
            description = "Saves lessons as web pages, with a list of all. Their experiments run in the browser.")
    public static final class Lessons extends BaseCommand {

        @Parameters(paramLabel = "FILE", description = "Your own lessons, in order (default: the built-in lessons).")
        private List<Path> files = new ArrayList<>();

        @Option(names = "--out", paramLabel = "FOLDER", required = true, description = "Where the pages are written.")
        private Path folder = Path.of("");

        @Option(names = "--javascript", description = JAVASCRIPT)
        private boolean isJavaScript;

        @Override
        protected int run() throws IOException {
            List<LessonPage> lessons = new ArrayList<>();

            for (Path file : files) {
                lessons.add(read(file));
            }
            if (files.isEmpty()) {
                LessonCatalog.IDS.forEach(id -> lessons.add(LessonPage.builtIn(id)));
            }
            new LessonGallery(lessons).save(folder, kind(isJavaScript));

            lessons.stream()
                    .filter(lesson -> !lesson.runsInBrowser())
                    .forEach(lesson -> console.note(
                            "The experiments of " + lesson.name() + " cannot run in a browser. Its page says so."));
            return saved(console, folder.resolve(LessonGallery.file(Locale.ENGLISH)));
        }

        private static LessonPage read(Path file) throws IOException {
            try {
                Lesson lesson = LessonReader.read(TextFiles.read(file, InputLimit.LESSON_SIZE), new LessonFolder(file));
                return new LessonPage(String.valueOf(file.getFileName()).replaceFirst("\\.md$", ""), lesson, lesson);
            } catch (ExperimentProblem wrong) {
                throw new IOException(file + ", line " + wrong.line() + ": " + wrong.getMessage(), wrong);
            }
        }
    }
}
