package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.app.page.InventedNames;
import org.clusterarium.app.page.LessonFolder;
import org.clusterarium.app.page.LessonGallery;
import org.clusterarium.app.page.LessonPage;
import org.clusterarium.app.page.WebPage;
import org.clusterarium.app.storage.AtomicFile;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.lesson.LessonReader;

/** Saves a simulation or lessons as web pages. */
public final class PageJob {
    private final Jobs.Console console;

    public PageJob(Jobs.Console console) {
        this.console = console;
    }

    public int save(Scenario scenario, PageRequest request) {
        List<String> real = InventedNames.of(scenario).realNames();
        if (!real.isEmpty() && request.names() == PageRequest.Names.ASK) {
            return console.failed(undecided("page", real));
        }
        Scenario shown = request.names() == PageRequest.Names.REPLACE
                ? InventedNames.of(scenario).in(scenario)
                : scenario;
        Path file = request.file();
        try {
            AtomicFile.publish(file, WebPage.of(shown, kind(request.isJavaScript())));
        } catch (IOException e) {
            return console.failed(ClusterJob.words(e));
        }
        return saved(file);
    }

    /** @param files lessons of the user, in order; none for those of the program */
    public int saveLessons(List<Path> files, Path folder, boolean isJavaScript) {
        List<LessonPage> lessons = new ArrayList<>();
        try {
            for (Path file : files) {
                lessons.add(read(file));
            }
            if (files.isEmpty()) {
                LessonCatalog.IDS.forEach(id -> lessons.add(LessonPage.builtIn(id)));
            }
            new LessonGallery(lessons).save(folder, kind(isJavaScript));
        } catch (IOException e) {
            return console.failed(ClusterJob.words(e));
        } catch (IllegalArgumentException wrong) {
            return console.failed(String.valueOf(wrong.getMessage()));
        }
        lessons.stream()
                .filter(lesson -> !lesson.runsInBrowser())
                .forEach(lesson -> console.err()
                        .println(
                                "The experiments of " + lesson.name() + " cannot run in a browser. Its page says so."));
        return saved(folder.resolve(LessonGallery.file(Locale.ENGLISH)));
    }

    private static LessonPage read(Path file) throws IOException {
        try {
            Lesson lesson = LessonReader.read(Files.readString(file), new LessonFolder(file));
            return new LessonPage(String.valueOf(file.getFileName()).replaceFirst("\\.md$", ""), lesson, lesson);
        } catch (ExperimentProblem wrong) {
            throw new IOException(file + ", line " + wrong.line() + ": " + wrong.getMessage(), wrong);
        } catch (CharacterCodingException noText) {
            throw new IOException(file + " is no text in UTF-8.", noText);
        }
    }

    private static WebPage.Kind kind(boolean isJavaScript) {
        return isJavaScript ? WebPage.Kind.JAVASCRIPT : WebPage.Kind.WASM;
    }

    private int saved(Path file) {
        console.tell(
                () -> new ObjectMapper().createObjectNode().put("file", file.toString()),
                () -> console.out().println("Saved as " + file + ". Open it in a browser."));
        return 0;
    }

    /** Why a file with these names is not saved yet. */
    static String undecided(String file, List<String> real) {
        return "The " + file + " would contain the names of real hosts: " + String.join(", ", real)
                + ". Add --replace-names to replace them, or --keep-names to save them.";
    }
}
