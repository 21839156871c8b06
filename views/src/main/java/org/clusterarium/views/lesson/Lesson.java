package org.clusterarium.views.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.watch.NewLab;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;

/**
 * A lesson that a class goes through page by page: an explanation, a question, an experiment that answers it, and the reason.
 *
 * @param minutes how long it takes
 * @param lab the lab on which the experiments run
 */
public record Lesson(String title, int minutes, NewLab lab, List<Page> pages) {
    public Lesson {
        pages = List.copyOf(pages);
    }

    /** Returns an equal lesson whose unchanged blocks are the objects of an earlier version. Votes and results belong to those objects. */
    Lesson keepingBlocksOf(Lesson earlier) {
        List<Page> kept = new ArrayList<>(pages);
        List<Integer> origins = originsIn(earlier);
        for (int i = 0; i < kept.size(); i++) {
            if (origins.get(i) >= 0) {
                kept.set(i, kept.get(i).keepingBlocksOf(earlier.pages.get(origins.get(i))));
            }
        }
        return new Lesson(title, minutes, lab, kept);
    }

    /** For each page, its index in an earlier version, or -1 if it is new. A page is known by its title, and a renamed one by its place. */
    List<Integer> originsIn(Lesson earlier) {
        List<Integer> origins = new ArrayList<>();
        for (Page page : pages) {
            origins.add(IntStream.range(0, earlier.pages.size())
                    .filter(i -> earlier.pages.get(i).title().equals(page.title()) && !origins.contains(i))
                    .findFirst()
                    .orElse(-1));
        }
        for (int i = 0; i < Math.min(pages.size(), earlier.pages.size()); i++) {
            if (origins.get(i) < 0 && !origins.contains(i)) {
                origins.set(i, i);
            }
        }
        return origins;
    }

    /** Whether this very object is the experiment of a page. Two pages can have equal ones. */
    boolean has(Experiment experiment) {
        return pages.stream().flatMap(page -> page.experiment().stream()).anyMatch(own -> own == experiment);
    }

    /** @param picture how the picture shows the lab while this page is open */
    public record Page(String title, List<Block> blocks, PictureChoice picture) {
        public Page {
            blocks = List.copyOf(blocks);
        }

        private Page keepingBlocksOf(Page earlier) {
            return new Page(
                    title,
                    blocks.stream()
                            .map(block -> earlier.blocks.stream()
                                    .filter(block::equals)
                                    .findFirst()
                                    .orElse(block))
                            .toList(),
                    picture);
        }

        /** The experiment of the page; a page has one at most. */
        public Optional<Experiment> experiment() {
            return blocks.stream()
                    .filter(ExperimentBlock.class::isInstance)
                    .map(block -> ((ExperimentBlock) block).experiment())
                    .findFirst();
        }

        /** The answers to the question of the page; empty if it has none. */
        public List<Choice> choices() {
            return blocks.stream()
                    .filter(Question.class::isInstance)
                    .flatMap(block -> ((Question) block).choices().stream())
                    .toList();
        }

        /** The challenge of the page, if it has one. */
        public Optional<Challenge> challenge() {
            return blocks.stream()
                    .filter(ChallengeBlock.class::isInstance)
                    .map(block -> ((ChallengeBlock) block).challenge())
                    .findFirst();
        }
    }

    /** A part of a page. */
    public sealed interface Block {}

    /** @param markdown a paragraph, a list, or something to type */
    public record Prose(Node markdown) implements Block {
        /** Compares the content, because the nodes of Markdown are only equal to themselves. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Prose prose && html().equals(prose.html());
        }

        @Override
        public int hashCode() {
            return html().hashCode();
        }

        /** The prose as HTML. It is safe to embed: it has no scripts, and loads nothing. */
        public String html() {
            return ProseHtml.of(markdown);
        }

        /** @param addresses replaces the placeholders of a code block, such as {@code {1.port}}; other text stays */
        public Prose with(UnaryOperator<String> addresses) {
            if (!(markdown instanceof FencedCodeBlock code)
                    || !code.getLiteral().contains("{")) {
                return this;
            }
            FencedCodeBlock filled = new FencedCodeBlock();
            filled.setInfo(code.getInfo());
            filled.setLiteral(addresses.apply(code.getLiteral()));
            return new Prose(filled);
        }
    }

    /** One of the choices is right. */
    public record Question(List<Choice> choices) implements Block {
        public Question {
            choices = List.copyOf(choices);
        }
    }

    public record Choice(String text, boolean isRight) {}

    /**
     * An experiment on a page.
     *
     * @param text its source lines in the lesson
     */
    public record ExperimentBlock(Experiment experiment, String text) implements Block {}

    /**
     * A challenge on a page.
     *
     * @param text its source lines in the lesson
     */
    public record ChallengeBlock(Challenge challenge, String text) implements Block {}

    /** Whether the page with this index, from 0, has a question. False after the last page. */
    public boolean asksOn(int page) {
        return page < pages.size() && !pages.get(page).choices().isEmpty();
    }
}
