package org.clusterarium.app.page;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.storage.AtomicFile;
import org.clusterarium.views.lesson.Lesson;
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
            :root { --back: #eff2f5; --card: #fff; --line: #d1d9e0; --text: #1f2328; --muted: #59636e; --link: #0860ca; }
            @media (prefers-color-scheme: dark) {
              :root { --back: #0d1117; --card: #161b22; --line: #30363d; --text: #e6edf3; --muted: #9198a1; --link: #58a6ff; }
            }
            body { max-width: 70rem; margin: auto; padding: 1rem; background: var(--back); color: var(--text); font: 1rem/1.4 "Noto Sans", system-ui, sans-serif; }
            header { display: flex; align-items: center; justify-content: space-between; gap: 1rem; }
            header a { padding: .6rem; white-space: nowrap; }
            a { color: var(--link); }
            ol { display: grid; grid-template-columns: repeat(auto-fill, minmax(16rem, 1fr)); gap: .75rem; padding: 0; list-style: none; }
            li { position: relative; padding: 1rem; border: 1px solid var(--line); border-radius: 8px; background: var(--card); }
            li:hover { border-color: var(--link); }
            li a { font-size: 1.125rem; font-weight: 700; text-decoration: none; }
            li a::after { content: ""; position: absolute; inset: 0; }
            li p { margin: .25rem 0 0; color: var(--muted); }
            </style>
            </head>
            <body>
            <header><h1>%2$s</h1><a href="%s" lang="%s">%s</a></header>
            <main>
            <p>%s</p>
            <ol>
            %s</ol>
            </main>
            </body>
            </html>
            """;

    public LessonGallery {
        lessons = List.copyOf(lessons);
    }

    /** The name of the list in a language. */
    public static String file(Locale language) {
        return language.equals(Locale.SIMPLIFIED_CHINESE) ? "index-zh.html" : "index.html";
    }

    /** Opens a lesson in a language. */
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
        for (Locale language : languages) {
            AtomicFile.publish(folder.resolve(file(language)), list(language).getBytes(StandardCharsets.UTF_8));
        }
    }

    private String list(Locale language) {
        Messages texts = Messages.of(Lesson.class, "Lesson", language);
        Locale other = language.equals(Locale.ENGLISH) ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
        StringBuilder items = new StringBuilder();
        for (int i = 0; i < lessons.size(); i++) {
            LessonPage page = lessons.get(i);
            Lesson lesson = page.in(language);
            items.append("<li><a href=\"%s\">%s. %s</a><p>%s</p></li>\n"
                    .formatted(
                            link(page, language),
                            i + 1,
                            lesson.title().replace("&", "&amp;").replace("<", "&lt;"),
                            texts.get(page.runsInBrowser() ? "gallery.minutes" : "gallery.reading", lesson.minutes())));
        }
        return LIST.formatted(
                language.toLanguageTag(),
                texts.get("gallery.title"),
                file(other),
                other.toLanguageTag(),
                texts.get("gallery.language"),
                texts.get("gallery.text"),
                items);
    }
}
