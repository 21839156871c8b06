package org.clusterarium.model.lesson;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.trace.NewsKind;

/**
 * How the picture shows a deployment. Nodes have the names of the picture, so that a lesson or a link can state a choice as text:
 *
 * <pre>
 * layout ring
 * news failure B
 * message 2
 * seen by A
 * epochs
 * </pre>
 *
 * @param isRing whether the nodes stand in a ring instead of in their hosts
 * @param message the number of the arrow whose message is opened; 0 for the newest
 * @param seenBy the node whose beliefs the picture shows; empty for the true state
 */
public record PictureChoice(boolean isRing, Follow news, int message, Optional<String> seenBy, boolean showsEpochs) {
    public static final PictureChoice DEFAULT = new PictureChoice(false, Follow.LATEST, 0, Optional.empty(), false);

    private static final String SYNTAX =
            "layout hosts, layout ring, news latest, news none, news KIND [NODE], message NUMBER, seen by NODE, epochs";

    /**
     * The news that the picture follows: the latest piece of one of these kinds.
     *
     * @param subject the node that the news must be about; empty for any
     */
    public record Follow(List<NewsKind> kinds, Optional<String> subject) {
        public static final Follow LATEST = new Follow(List.of(NewsKind.values()), Optional.empty());
        public static final Follow NONE = new Follow(List.of(), Optional.empty());

        public Follow {
            kinds = List.copyOf(kinds);
        }

        public static Follow of(NewsKind kind, String subject) {
            return new Follow(List.of(kind), Optional.of(subject));
        }

        private String text() {
            return kinds.size() == 1
                    ? word(kinds.getFirst()) + subject.map(name -> " " + name).orElse("")
                    : kinds.isEmpty() ? "none" : "latest";
        }
    }

    /**
     * Reads a choice. What no line mentions is as in {@link #DEFAULT}.
     *
     * @param firstLine number of its first line in its file, for error messages
     * @throws ExperimentProblem if a line is invalid
     */
    public static PictureChoice read(String text, int firstLine) {
        PictureChoice choice = DEFAULT;
        int number = firstLine;
        for (String line : text.lines().map(String::strip).toList()) {
            if (!line.isEmpty()) {
                choice = choice.with(List.of(line.split("\\s+")), number);
            }
            number++;
        }
        return choice;
    }

    private PictureChoice with(List<String> words, int line) {
        String lowerCase = String.join(" ", words).toLowerCase(Locale.ROOT);
        if (lowerCase.matches("layout (ring|hosts)")) {
            return withRing(lowerCase.endsWith("ring"));
        } else if (lowerCase.matches("news \\S+( \\S+)?")) {
            return new PictureChoice(isRing, follow(words, line), message, seenBy, showsEpochs);
        } else if (lowerCase.matches("message [0-9]{1,3}")) {
            return withMessage(Integer.parseInt(words.getLast()));
        } else if (lowerCase.matches("seen by \\S+")) {
            return withSeenBy(Optional.of(words.getLast()));
        } else if (lowerCase.equals("epochs")) {
            return withEpochs(true);
        }
        throw new ExperimentProblem(line, Mistake.SYNTAX, SYNTAX);
    }

    private static Follow follow(List<String> words, int line) {
        String wanted = words.get(1).toLowerCase(Locale.ROOT);
        Optional<String> subject = words.stream().skip(2).findFirst();
        if (wanted.equals("latest") || wanted.equals("none")) {
            return new Follow(wanted.equals("none") ? List.of() : Follow.LATEST.kinds(), Optional.empty());
        }
        List<String> known =
                Stream.of(NewsKind.values()).map(PictureChoice::word).toList();
        if (!known.contains(wanted)) {
            throw new ExperimentProblem(
                    line, Mistake.UNKNOWN_WORD, words.get(1), "latest, none, " + String.join(", ", known));
        }
        return new Follow(List.of(NewsKind.values()[known.indexOf(wanted)]), subject);
    }

    private static String word(NewsKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /** The lines that {@link #read} takes; empty for {@link #DEFAULT}. */
    public String text() {
        return Stream.of(
                        isRing ? "layout ring" : "",
                        news.equals(Follow.LATEST) ? "" : "news " + news.text(),
                        message == 0 ? "" : "message " + message,
                        seenBy.map(name -> "seen by " + name).orElse(""),
                        showsEpochs ? "epochs" : "")
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    public PictureChoice withRing(boolean wanted) {
        return new PictureChoice(wanted, news, message, seenBy, showsEpochs);
    }

    /** Returns a copy that follows other news, with its newest message opened. */
    public PictureChoice withNews(Follow wanted) {
        return new PictureChoice(isRing, wanted, 0, seenBy, showsEpochs);
    }

    public PictureChoice withMessage(int number) {
        return new PictureChoice(isRing, news, number, seenBy, showsEpochs);
    }

    public PictureChoice withSeenBy(Optional<String> node) {
        return new PictureChoice(isRing, news, message, node, showsEpochs);
    }

    public PictureChoice withEpochs(boolean wanted) {
        return new PictureChoice(isRing, news, message, seenBy, wanted);
    }
}
