package org.clusterarium.views.lesson;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.clusterarium.views.words.Messages;

/** The lessons that come with the application. */
public final class LessonCatalog {
    /** Lessons that belong together, in the order in which a course would take them. */
    public enum Chapter {
        /** From the first slot to Sentinel. Its lessons are numbered. */
        COURSE(
                "one-command",
                "key-to-slot",
                "by-hand",
                "how-news-spreads",
                "inside-a-message",
                "why-16384-slots",
                "restart-everything",
                "a-host-dies",
                "partial-and-full-sync",
                "password-later",
                "grow-and-shrink",
                "moved-and-ask",
                "sentinels-meet",
                "ask-the-sentinels"),
        FAILOVER("how-long", "who-is-right", "false-alarm", "why-three-hosts", "one-gap", "which-replica", "far-away"),
        DATA("came-back-empty", "full-disk", "split-brain"),
        SENTINEL("sentinels-vote", "one-sentinel-left"),

        CHALLENGES(
                "lose-a-write",
                "stop-the-cluster",
                "place-six-nodes",
                "two-sentinel-masters",
                "replace-a-living-master",
                "kill-every-master");

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<String> ids;

        Chapter(String... ids) {
            this.ids = List.of(ids);
        }

        /** The chapter's localized title. */
        public String title(Locale language) {
            return Messages.of(Lesson.class, "Lesson", language).get("chapter." + name());
        }

        public List<String> ids() {
            return ids;
        }
    }

    /** The lessons of all chapters. */
    public static final List<String> IDS = Stream.of(Chapter.values())
            .flatMap(chapter -> chapter.ids().stream())
            .toList();

    /** Caches the parsed lessons: the deployment menu lists all of them whenever it changes. */
    private static final Map<String, Lesson> CACHE = new ConcurrentHashMap<>();

    private LessonCatalog() {}

    /** A lesson in English or Simplified Chinese. */
    public static Lesson lesson(String id, Locale language) {
        String suffix = language.getLanguage().equals(Locale.CHINESE.getLanguage()) ? "_zh_CN.md" : ".md";
        return CACHE.computeIfAbsent(id + suffix, name -> numbered(id, read(name)));
    }

    /** The lesson that a course takes next; empty after the last one, and after a lesson from elsewhere. */
    public static Optional<Lesson> after(Lesson given) {
        return after(given, Locale.ENGLISH).or(() -> after(given, Locale.SIMPLIFIED_CHINESE));
    }

    private static Optional<Lesson> after(Lesson given, Locale language) {
        int next = IDS.stream().map(id -> lesson(id, language)).toList().indexOf(given) + 1;
        return next == 0 || next == IDS.size() ? Optional.empty() : Optional.of(lesson(IDS.get(next), language));
    }

    /** The lesson in another language; empty for one that is not in the catalog. */
    static Optional<Lesson> translated(Lesson given, Locale language) {
        return IDS.stream()
                .filter(id -> lesson(id, Locale.ENGLISH).equals(given)
                        || lesson(id, Locale.SIMPLIFIED_CHINESE).equals(given))
                .findFirst()
                .map(id -> lesson(id, language));
    }

    private static Lesson numbered(String id, Lesson lesson) {
        int number = Chapter.COURSE.ids().indexOf(id) + 1;
        return number == 0
                ? lesson
                : new Lesson(number + ". " + lesson.title(), lesson.minutes(), lesson.lab(), lesson.pages());
    }

    private static Lesson read(String name) {
        try (InputStream file = Objects.requireNonNull(LessonCatalog.class.getResourceAsStream(name), name)) {
            return LessonReader.read(new String(file.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
