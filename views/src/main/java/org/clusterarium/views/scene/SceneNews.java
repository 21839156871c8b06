package org.clusterarium.views.scene;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.lesson.PictureChoice.Follow;
import org.clusterarium.model.news.News;
import org.clusterarium.model.news.NewsSpread;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.theme.Token;

/** The part of a scene that is about beliefs: the followed news, the name of the node whose view is shown, and the choices that the user has about both. */
public final class SceneNews {

    private static final double MIN_LABELLED_RING_WIDTH = 480;
    private static final int MAX_OFFERED = 12;

    /** A piece of news that the picture can follow. */
    public record Offer(Follow follow, String text) {}

    private final Moment moment;
    private final Hearsay hearsay;
    private final SceneWords words;
    private final NewsWords news;
    private final NewsFigures drawn;
    private final Optional<NewsPanel> panel;

    /** @param panel the room beside a ring that is wide enough */
    SceneNews(Moment moment, Hearsay hearsay, SceneWords words, NewsFigures drawn, Optional<Box> panel) {
        this.moment = moment;
        this.hearsay = hearsay;
        this.words = words;
        this.drawn = drawn;
        this.panel = panel.map(NewsPanel::new);
        news = new NewsWords(words);
    }

    /** @param room where labels can stand; banners stand at its upper edge */
    void draw(PictureChoice choice, Box room) {
        choice.seenBy()
                .ifPresent(name -> drawn.banner(
                        words.phrase(Token.ACCENT, viewers().contains(name) ? "seenBy" : "seenBy.silent", name), room));
        if (hearsay.followed().isEmpty()) {
            panel.ifPresent(
                    beside -> beside.drawHint(words.text(choice.news().kinds().isEmpty() ? "news.off" : "news.none")));
            return;
        }
        NewsSpread spread = hearsay.followed().get();
        List<BeliefChanged> arrows = spread.arrows();
        int opened = choice.message() == 0 ? arrows.size() : Math.min(choice.message(), arrows.size());
        String title = words.text("news.title", news.content(spread.news()));
        drawn.draw(spread, opened, words.name(spread.news().subject()));
        if (panel.isPresent()) {
            panel.get().draw(spread, opened, choice.message() > 0, news, title);
        } else {
            String counted = title + " · " + news.counter(spread);
            drawn.banner(
                    Phrase.of(
                            Token.WARN,
                            counted
                                    + news.tally(spread)
                                            .map(tally -> " · " + tally)
                                            .orElse(""),
                            counted,
                            news.counter(spread)),
                    room);
        }
        // in a small ring the label would hide other arrows, and the panel says the same
        if (opened > 0 && (panel.isEmpty() || room.width() >= MIN_LABELLED_RING_WIDTH)) {
            drawn.label(opened, news.label(opened, spread.news(), arrows.get(opened - 1)), room);
        }
    }

    List<Figure> arrows() {
        return drawn.arrows();
    }

    List<Box> boxes() {
        return drawn.boxes();
    }

    List<Figure> marks() {
        return Stream.concat(drawn.marks().stream(), panel.stream().flatMap(beside -> beside.figures().stream()))
                .toList();
    }

    public Optional<NewsSpread> followed() {
        return hearsay.followed();
    }

    /** The latest pieces of news, the newest first. */
    public List<Offer> offers() {
        Map<Follow, Offer> offers = new LinkedHashMap<>();
        for (News piece : hearsay.pieces().reversed()) {
            offers.computeIfAbsent(
                    Follow.of(piece.kind(), words.name(piece.subject())),
                    follow -> new Offer(follow, news.content(piece)));
        }
        return offers.values().stream().limit(MAX_OFFERED).toList();
    }

    /** The names of the nodes and Sentinels whose beliefs are known. */
    public List<String> viewers() {
        return OwnWorld.viewers(moment.snapshot()).stream()
                .map(words::name)
                .sorted()
                .toList();
    }

    /** The number of the arrow that is at a point, or whose line in the panel is. */
    public Optional<Integer> arrowAt(double x, double y) {
        return panel.flatMap(beside -> beside.at(x, y)).or(() -> drawn.at(x, y));
    }

    /** Whether the scene shows the inside of the opened message itself. If not, a click needs {@link #card}. */
    public boolean hasPanel() {
        return panel.isPresent();
    }

    /** The inside of the message of an arrow, line by line. */
    public String card(int number) {
        NewsSpread spread = hearsay.followed().orElseThrow();
        BeliefChanged arrow = spread.arrows().get(number - 1);
        return news.title(number, arrow) + "\n" + String.join("\n", news.inside(spread.news(), arrow));
    }

    /** The followed news with a line for each arrow, for screen readers; empty without news. */
    public String describe() {
        return hearsay.followed().stream()
                .flatMap(spread -> Stream.concat(
                        Stream.of(words.text("news.title", news.content(spread.news())), news.counter(spread)),
                        spread.arrows().stream().limit(MAX_OFFERED).map(arrow -> news.line(spread.news(), arrow))))
                .collect(Collectors.joining("\n"));
    }
}
