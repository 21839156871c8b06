package org.clusterarium.views.lesson;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.model.lesson.Mistake;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.PlainText;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.lesson.Lesson.Block;
import org.clusterarium.views.lesson.Lesson.Choice;
import org.clusterarium.views.lesson.Lesson.Page;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SourceSpan;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/**
 * Reads lessons: Markdown with a comment about the lab at the top, a heading of the second level for each page, questions as in LiaScript, and experiments in code
 * blocks. The form is described for teachers in {@code docs/lessons.md}.
 */
public final class LessonReader {
    static final List<Extension> EXTENSIONS = List.of(
            TablesExtension.builder().maxCells(InputLimit.LESSON_CELLS.count()).build());

    private static final Parser PARSER = Parser.builder()
            .extensions(EXTENSIONS)
            .customInlineContentParserFactory(new FormulaNode.Finder())
            .includeSourceSpans(IncludeSourceSpans.BLOCKS)
            // the parser takes what is deeper for text; these bounds keep its stack small, and still let us see the
            // excess
            .maxOpenBlockParsers(2 * InputLimit.LESSON_NESTING.count())
            .maxInlineNesting(2 * InputLimit.LESSON_NESTING.count())
            .build();
    private static final Pattern CHOICE = Pattern.compile("\\[\\(([ xX])\\)]\\s+(.+)");
    private static final String EXPERIMENT = "experiment";
    private static final String CHALLENGE = "challenge";
    private static final String PICTURE = "picture";
    private static final List<String> SETTINGS = List.of(
            "minutes",
            "lab",
            "clock",
            "hosts",
            "masters",
            "replicas",
            "sentinels",
            "quorum",
            "timeout",
            "seed",
            "port",
            "password");

    private final List<String> lines;
    private final ImageEmbedder images;
    private final Map<String, String> settings = new TreeMap<>();
    private final List<Page> pages = new ArrayList<>();
    private final List<Block> blocks = new ArrayList<>();
    private String title = "";
    private String page = "";
    private PictureChoice picture = PictureChoice.DEFAULT;
    private int settingsLine = 1;
    private final Map<String, Integer> lineOfSetting = new HashMap<>();

    private LessonReader(String text, LessonImages folder) {
        images = new ImageEmbedder(folder);
        lines = text.lines().toList();
    }

    /** Reads a lesson without images. */
    public static Lesson read(String source) {
        return read(source, LessonImages.NONE);
    }

    /** @throws ExperimentProblem with the line that is wrong */
    public static Lesson read(String source, LessonImages folder) {
        String text = PlainText.lines(source.replace("\r\n", "\n").replace('\r', '\n'));
        LessonReader reader = new LessonReader(text, folder);
        for (Node node = parse(text).getFirstChild(); node != null; node = node.getNext()) {
            reader.take(node);
        }
        return reader.lesson();
    }

    private static Node parse(String text) {
        try {
            return PARSER.parse(text);
        } catch (IllegalArgumentException tooManyCells) {
            throw beyond(InputLimit.LESSON_CELLS, 1);
        }
    }

    private void take(Node node) {
        switch (node) {
            case HtmlBlock comment -> readSettings(comment);
            case Heading heading when heading.getLevel() == 1 -> title = plain(heading);
            case Heading heading -> {
                endPage();
                requireWithin(InputLimit.LESSON_PAGES, pages.size() + 1, line(heading));
                page = plain(heading);
            }
            case FencedCodeBlock code
            when EXPERIMENT.equals(code.getInfo()) ->
                blocks.add(new Lesson.ExperimentBlock(
                        Experiment.read(code.getLiteral(), line(code) + 1), code.getLiteral()));
            case FencedCodeBlock code when CHALLENGE.equals(code.getInfo()) -> blocks.add(goal(code));
            case FencedCodeBlock code
            when PICTURE.equals(code.getInfo()) -> picture = PictureChoice.read(code.getLiteral(), line(code) + 1);
            case Paragraph paragraph
            when CHOICE.matcher(lines.get(line(paragraph) - 1)).find() -> blocks.add(question(paragraph));
            default -> {
                prepare(node, line(node), 0);
                blocks.add(new Lesson.Prose(node));
            }
        }
    }

    private Lesson.ChallengeBlock goal(FencedCodeBlock code) {
        if (!lab().isSimulated()) {
            throw new ExperimentProblem(line(code), Mistake.NEEDS_SIMULATION);
        }
        return new Lesson.ChallengeBlock(Challenge.read(code.getLiteral(), line(code) + 1), code.getLiteral());
    }

    /** Embeds images and checks formulas now, so that the author learns the line of a mistake. */
    private void prepare(Node node, int line, int depth) {
        requireWithin(InputLimit.LESSON_NESTING, depth, line);
        try {
            if (node instanceof Image image) {
                image.setDestination(images.embed(image.getDestination()));
            } else if (node instanceof FormulaNode formula) {
                formula.formula();
            }
        } catch (IllegalArgumentException wrong) {
            throw new ExperimentProblem(line, Mistake.OTHER, String.valueOf(wrong.getMessage()));
        }
        for (Node part = node.getFirstChild(); part != null; part = part.getNext()) {
            prepare(part, part.getSourceSpans().isEmpty() ? line : line(part), depth + 1);
        }
    }

    private static void requireWithin(InputLimit limit, int found, int line) {
        if (found > limit.count()) {
            throw beyond(limit, line);
        }
    }

    private static ExperimentProblem beyond(InputLimit limit, int line) {
        return new ExperimentProblem(line, Mistake.OTHER, "The lesson was refused: " + limit.rule());
    }

    private static int line(Node node) {
        return node.getSourceSpans().getFirst().getLineIndex() + 1;
    }

    private void readSettings(HtmlBlock comment) {
        settingsLine = line(comment);
        for (SourceSpan span : comment.getSourceSpans()) {
            String line = lines.get(span.getLineIndex()).strip();
            int colon = line.indexOf(':');
            if (colon > 0) {
                String name = line.substring(0, colon).strip().toLowerCase(Locale.ROOT);
                if (!SETTINGS.contains(name)) {
                    throw new ExperimentProblem(
                            span.getLineIndex() + 1, Mistake.UNKNOWN_WORD, name, String.join(", ", SETTINGS));
                }
                settings.put(name, line.substring(colon + 1).strip());
                lineOfSetting.put(name, span.getLineIndex() + 1);
            }
        }
    }

    private Lesson.Question question(Paragraph paragraph) {
        List<Choice> choices = new ArrayList<>();
        for (SourceSpan span : paragraph.getSourceSpans()) {
            Matcher choice = CHOICE.matcher(lines.get(span.getLineIndex()).strip());
            if (!choice.matches()) {
                throw new ExperimentProblem(span.getLineIndex() + 1, Mistake.ANSWER_SYNTAX);
            }
            choices.add(new Choice(choice.group(2), !choice.group(1).isBlank()));
        }
        long right = choices.stream().filter(Choice::isRight).count();
        if (right != 1) {
            throw new ExperimentProblem(line(paragraph), Mistake.RIGHT_ANSWERS, Long.toString(right));
        }
        return new Lesson.Question(choices);
    }

    private void endPage() {
        if (!page.isEmpty()) {
            pages.add(new Page(page, blocks, picture));
        } else if (!blocks.isEmpty() || !picture.equals(PictureChoice.DEFAULT)) {
            throw new ExperimentProblem(settingsLine, Mistake.NO_HEADING);
        }
        blocks.clear();
        picture = PictureChoice.DEFAULT;
    }

    private Lesson lesson() {
        endPage();
        if (title.isEmpty() || pages.isEmpty()) {
            throw new ExperimentProblem(1, Mistake.NO_TITLE);
        }
        return new Lesson(title, number("minutes", 5), lab(), pages);
    }

    private NewLab lab() {
        String wanted = settings.getOrDefault("lab", "cluster");
        NewLab.Kind kind = switch (wanted) {
            case "cluster" -> NewLab.Kind.CLUSTER;
            case "sentinel" -> NewLab.Kind.SENTINELS;
            case "replication" -> NewLab.Kind.REPLICATION;
            case "servers" -> NewLab.Kind.SERVERS;
            default ->
                throw new ExperimentProblem(
                        lineOfSetting.getOrDefault("lab", settingsLine), Mistake.UNKNOWN_LAB, wanted);
        };
        NewLab usual = kind.defaults();
        boolean isWatched = kind == NewLab.Kind.SENTINELS;
        int masters = kind == NewLab.Kind.REPLICATION
                ? number("masters", 1, 1, 1)
                : number("masters", usual.masters(), isWatched ? 1 : NewLab.MIN_CLUSTER_MASTERS, NewLab.MAX_MASTERS);
        int sentinels = number("sentinels", usual.sentinels(), isWatched ? 1 : 0, isWatched ? NewLab.MAX_SENTINELS : 0);
        return new NewLab(
                usual.kind(),
                kind != NewLab.Kind.SERVERS
                        && !settings.getOrDefault("clock", "virtual").equals("real"),
                number("hosts", usual.hosts(), 1, NewLab.MAX_HOSTS),
                masters,
                number("replicas", usual.replicas(), 0, Math.min(NewLab.MAX_REPLICAS, NewLab.MAX_NODES / masters - 1)),
                sentinels,
                number("timeout", usual.timeoutMillis(), NewLab.MIN_TIMEOUT_MILLIS, NewLab.MAX_TIMEOUT_MILLIS),
                number("seed", 0),
                "",
                number("port", 0, 0, NewLab.maxPort(isWatched)),
                Optional.ofNullable(settings.get("password")),
                number("quorum", 0, 0, sentinels));
    }

    private int number(String name, int otherwise, int min, int max) {
        int value = number(name, otherwise);
        if (value < min || value > max) {
            throw new ExperimentProblem(
                    lineOfSetting.getOrDefault(name, settingsLine),
                    Mistake.SETTING_OUT_OF_RANGE,
                    name,
                    Integer.toString(min),
                    Integer.toString(max),
                    Integer.toString(value));
        }
        return value;
    }

    private int number(String name, int otherwise) {
        String value = settings.getOrDefault(name, Integer.toString(otherwise));
        if (!value.matches("[0-9]{1,7}")) {
            throw new ExperimentProblem(
                    lineOfSetting.getOrDefault(name, settingsLine), Mistake.SETTING_NO_NUMBER, name, value);
        }
        return Integer.parseInt(value);
    }

    /** The plain text of a Markdown node. Formulas stay as they were written. */
    static String plain(Node node) {
        StringBuilder text = new StringBuilder();
        node.accept(new AbstractVisitor() {
            @Override
            public void visit(Text part) {
                text.append(part.getLiteral());
            }

            @Override
            public void visit(CustomNode part) {
                if (part instanceof FormulaNode formula) {
                    text.append(formula.tex());
                }
            }

            @Override
            public void visit(Code part) {
                text.append(part.getLiteral());
            }
        });
        return text.toString();
    }

    /** Turns the images of one lesson into data URIs. The window, handouts and web pages then never load anything. */
    static final class ImageEmbedder {
        private static final List<String> FORMATS = List.of("png", "jpeg", "gif");
        /** A small file can unpack to gigabytes. */
        private static final long MAX_PIXELS = InputLimit.LESSON_PIXELS.count() * 1_000_000L;

        private final LessonImages folder;
        private long bytes;
        private long pixels;

        ImageEmbedder(LessonImages folder) {
            this.folder = folder;
        }

        /** @throws IllegalArgumentException if the image cannot be shown; the message is for the author */
        String embed(String name) {
            try {
                if (name.contains(":") || name.contains("\\") || name.startsWith("/")) {
                    throw new IOException("images must be files in the folder of the lesson, such as map.png");
                }
                byte[] content = folder.read(name);
                bytes += content.length;
                if (bytes > LessonImages.MAX_BYTES) {
                    throw new IOException(InputLimit.LESSON_IMAGES.rule());
                }
                return "data:image/" + format(content) + ";base64,"
                        + Base64.getEncoder().encodeToString(content);
            } catch (IOException refused) {
                throw new IllegalArgumentException(
                        "The image '" + name + "' cannot be shown: " + refused.getMessage(), refused);
            }
        }

        /** Detects the format from the content, so that a file that is not an image cannot leak into a handout. */
        private String format(byte[] content) throws IOException {
            try (ImageInputStream in = new MemoryCacheImageInputStream(new ByteArrayInputStream(content))) {
                Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
                ImageReader reader = readers.hasNext() ? readers.next() : null;
                String format = reader == null ? "" : reader.getFormatName().toLowerCase(Locale.ROOT);
                if (reader == null || !FORMATS.contains(format)) {
                    throw new IOException("it is no PNG, JPEG or GIF");
                }
                try {
                    reader.setInput(in);
                    // the window keeps each frame of an animation at the full size
                    pixels += size(reader, content, format) * reader.getNumImages(true);
                } catch (IndexOutOfBoundsException empty) {
                    throw new IOException("the file is damaged", empty);
                } finally {
                    reader.dispose();
                }
                if (pixels > MAX_PIXELS) {
                    throw new IOException(InputLimit.LESSON_PIXELS.rule());
                }
                return format;
            }
        }

        /** The frames of a GIF can be smaller than the picture, whose size follows the first six bytes. */
        private static long size(ImageReader reader, byte[] content, String format) throws IOException {
            long first = (long) reader.getWidth(0) * reader.getHeight(0);
            if (!format.equals("gif")) {
                return first;
            }
            ByteBuffer head = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
            return Math.max(first, (long) head.getChar(6) * head.getChar(8));
        }
    }
}
