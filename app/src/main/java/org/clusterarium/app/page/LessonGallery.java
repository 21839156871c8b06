package org.clusterarium.app.page;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.SceneSvg;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.theme.WebColours;
import org.clusterarium.views.words.Messages;

/**
 * Lessons as a web site: a page for each, and a list of all in each language. All links are relative, so it works from disk and from any web server.
 *
 * @param lessons in the order of the course
 */
public record LessonGallery(List<LessonPage> lessons) {
    private static final String LIST = """
            <!doctype html>
            <html lang="%s">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <title>%s – Clusterarium</title>
            <style>
            %s
            body { max-width: 70rem; margin: auto; padding: 1rem; background: var(--cl-background); color: var(--cl-text); font: 1rem/1.4 "Noto Sans", system-ui, sans-serif; }
            header { display: flex; align-items: center; justify-content: space-between; gap: 1rem; }
            header a { padding: .6rem; white-space: nowrap; }
            a { color: var(--cl-accent); }
            ol { display: grid; grid-template-columns: repeat(auto-fill, minmax(19rem, 1fr)); gap: .75rem; padding: 0; list-style: none; }
            li { position: relative; padding: 1rem; border: 1px solid var(--cl-line); border-radius: 8px; background: var(--cl-surface); }
            li:hover { border-color: var(--cl-accent); }
            li a { font-size: 1.125rem; font-weight: 700; text-decoration: none; }
            li a::after { content: ""; position: absolute; inset: 0; }
            li svg { display: block; width: 100%%; margin-bottom: .5rem; }
            li p { margin: .25rem 0 0; color: var(--cl-muted); }
            </style>
            </head>
            <body>
            <header><h1>Clusterarium · %2$s</h1><a href="%s" lang="%s">%s</a></header>
            <main>
            <p>%s</p>
            %s</main>
            </body>
            </html>
            """;

    /** The width of the scene of each picture, in pixels. */
    private static final int WIDTH = 480;

    private static final int HEIGHT = 280;

    public LessonGallery {
        lessons = List.copyOf(lessons);
    }

    /** The file name of the lesson list in a language. */
    public static String file(Locale language) {
        return language.equals(Locale.SIMPLIFIED_CHINESE) ? "index-zh.html" : "index.html";
    }

    /** The relative link to a lesson in a language. */
    static String link(LessonPage lesson, Locale language) {
        return URLEncoder.encode(lesson.file(), StandardCharsets.UTF_8).replace("+", "%20") + "#"
                + language.getLanguage();
    }

    /**
     * Writes all files; others in the folder stay.
     *
     * @throws IOException if a file cannot be written, or as {@link WebPage#of}
     * @throws IllegalArgumentException before anything is written, if two files would have the same name, or a lab is not possible
     */
    public void save(Path folder, WebPage.Kind kind) throws IOException {
        List<Locale> languages = List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE);
        Set<String> taken = languages.stream().map(LessonGallery::file).collect(Collectors.toCollection(HashSet::new));
        for (LessonPage lesson : lessons) {
            // throws if the lab is not possible
            lesson.scenario();
            if (!taken.add(lesson.file().toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException(
                        "Two pages would be called " + lesson.file() + ". Give the lesson another file name.");
            }
        }
        for (int i = 0; i < lessons.size(); i++) {
            AtomicFile.publish(
                    folder.resolve(lessons.get(i).file()),
                    lessons.get(i).html(kind, lessons.stream().skip(i + 1L).findFirst()));
        }
        Map<LessonPage, Moment> previews = new IdentityHashMap<>();
        lessons.forEach(lesson -> previews.put(lesson, lesson.preview()));
        for (Locale language : languages) {
            AtomicFile.publish(
                    folder.resolve(file(language)), list(language, previews).getBytes(StandardCharsets.UTF_8));
        }
    }

    private String list(Locale language, Map<LessonPage, Moment> previews) {
        Messages texts = Messages.of(Lesson.class, "Lesson", language);
        Locale other = language.equals(Locale.ENGLISH) ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
        StringBuilder items = new StringBuilder();
        lessons.stream()
                .collect(
                        Collectors.groupingBy(page -> heading(page, language), LinkedHashMap::new, Collectors.toList()))
                .forEach((heading, pages) -> {
                    items.append(heading).append("<ol>\n");
                    pages.forEach(page -> items.append(item(page, Objects.requireNonNull(previews.get(page)), texts)));
                    items.append("</ol>\n");
                });
        return LIST.formatted(
                language.toLanguageTag(),
                texts.get("gallery.title"),
                WebColours.css(),
                file(other),
                other.toLanguageTag(),
                texts.get("gallery.language"),
                texts.get("gallery.text"),
                items);
    }

    /** The HTML heading of the lesson's chapter; empty for a teacher's own lesson. */
    private static String heading(LessonPage page, Locale language) {
        return Stream.of(LessonCatalog.Chapter.values())
                .filter(chapter -> chapter.ids().contains(page.name()))
                .map(chapter -> "<h2>" + chapter.title(language) + "</h2>\n")
                .findFirst()
                .orElse("");
    }

    private static String item(LessonPage page, Moment preview, Messages texts) {
        Lesson lesson = page.in(texts.locale());
        LiveScene scene = new LiveScene(preview, Focus.NONE, new Viewport(WIDTH, HEIGHT, texts.locale(), false, false));
        return "<li><svg viewBox=\"0 0 %d %d\" aria-hidden=\"true\">%s</svg><a href=\"%s\">%s</a><p>%s</p></li>\n"
                .formatted(
                        WIDTH,
                        HEIGHT,
                        SceneSvg.of(scene),
                        link(page, texts.locale()),
                        lesson.title().replace("&", "&amp;").replace("<", "&lt;"),
                        texts.get(page.runsInBrowser() ? "gallery.minutes" : "gallery.reading", lesson.minutes()));
    }
}
