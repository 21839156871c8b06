package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.RowChoice.Offer;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.NodeNames;

/** The line above the picture: the way back from one master to all, what the rows hold, and what the names leave out. */
final class TopLine {
    /** Rows have no other room for the banner of the news. */
    private static final double HEIGHT_ABOVE_ROWS = 26;

    private static final double HEIGHT = 20;
    private static final double GAP = 14;

    private final SceneWords words;
    private final Optional<String> alone;
    private final Optional<Phrase> omitted;
    private final Box box;
    private final List<Figure.Text> labels = new ArrayList<>();
    private final List<Offer> offers = new ArrayList<>();

    /** @param alone the one master that is shown */
    TopLine(Box bounds, Optional<String> alone, boolean hasRows, SceneWords words) {
        this.words = words;
        this.alone = alone;
        omitted = words.omitted();
        box = new Box(
                bounds.left(),
                bounds.top(),
                bounds.width(),
                hasRows ? HEIGHT_ABOVE_ROWS : alone.isPresent() || omitted.isPresent() ? HEIGHT : 0);
    }

    /** @param givesWay whether a banner needs the room */
    void draw(RowChoice choice, Optional<Rows> rows, int hosts, boolean givesWay) {
        alone.ifPresent(name -> {
            add(words.phrase(Token.ACCENT, "rows.all"), Face.BOLD)
                    .ifPresent(link ->
                            offers.add(new Offer(link.text(), link.box(), choice.showingAlone(Optional.empty()))));
            add(Phrase.of(Token.TEXT, name, NodeNames.shorten(name)), Face.BOLD);
        });
        if (!givesWay) {
            rows.filter(any -> alone.isEmpty()).ifPresent(shown -> summarise(shown, hosts));
            omitted.ifPresent(note -> add(note, Face.TEXT));
        }
    }

    private void summarise(Rows rows, int hosts) {
        List<ShardRow> servers =
                rows.all().stream().filter(row -> !row.isOfSentinels()).toList();
        boolean isCluster = rows.bar().isPresent();
        long count = servers.stream()
                .filter(row -> !isCluster || !row.lead().slots().isEmpty())
                .count();
        add(words.phrase(Token.TEXT, isCluster ? "rows.shards" : "rows.masters", count, hosts), Face.BOLD);
        long troubled = servers.stream().filter(ShardRow::isTroubled).count();
        if (troubled > 0 && rows.track().isPresent()) {
            add(words.phrase(Token.WARN, "rows.troubled", troubled), Face.BOLD);
        }
    }

    private Optional<Figure.Text> add(Phrase phrase, Face face) {
        double left = labels.isEmpty() ? box.left() + 2 : labels.getLast().box().right() + GAP;
        Optional<Figure.Text> text =
                words.fit(phrase, face, new Box(left, box.top(), box.right() - left, face.lineHeight()), 0);
        text.ifPresent(labels::add);
        return text;
    }

    /** Where the picture begins. */
    double bottom() {
        return box.bottom();
    }

    List<Figure.Text> labels() {
        return labels;
    }

    List<Offer> offers() {
        return offers;
    }
}
