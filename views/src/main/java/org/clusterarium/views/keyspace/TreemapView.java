package org.clusterarium.views.keyspace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.geometry.Rectangle2D;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.keyspace.PrefixNode;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.KeySpaceWords;

/** Prefixes as rectangles, each as large as the memory of its keys. A click or Enter goes into one, Backspace goes back, arrow keys choose. */
final class TreemapView extends StackPane {
    /** The strength of the tint that distinguishes a prefix from its neighbours; text stays readable on it. */
    private static final double TINT = 0.26;
    /** Nested prefixes are drawn only in rectangles larger than this, in pixels at 100 % zoom. */
    private static final double ROOM_FOR_INNER = 70;

    private static final double HEAD = 38;
    private static final double GAP = 6;

    private final KeySpaceWords words;
    private final CanvasStack canvas = new CanvasStack(1);
    private final Consumer<PrefixNode> open;
    private PrefixNode shown = PrefixNode.of(List.of());
    private List<Rectangle2D> places = List.of();
    private int chosen;
    private Optional<Rectangle2D> drawn = Optional.empty();

    /**
     * Creates an empty map.
     *
     * @param open called with the prefix that the user opens, even if it has no children
     * @param back returns to the parent prefix
     */
    TreemapView(KeySpaceWords words, Consumer<PrefixNode> open, Runnable back) {
        this.words = words;
        this.open = open;
        setId("key-treemap");
        getChildren().setAll(canvas);
        setMinSize(0, 0);
        canvas.palette().revision().subscribe(revision -> drawn = Optional.empty());
        canvas.focusedProperty().subscribe(isFocused -> drawn = Optional.empty());
        canvas.setOnMouseMoved(event -> at(event.getX(), event.getY()).ifPresent(this::choose));
        canvas.setOnMouseClicked(event -> at(event.getX(), event.getY()).ifPresent(index -> {
            choose(index);
            open.accept(shown.children().get(index));
        }));
        canvas.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.BACK_SPACE) {
                back.run();
                event.consume();
            } else if (!places.isEmpty() && press(event.getCode())) {
                event.consume();
            }
        });
    }

    private boolean press(KeyCode key) {
        Rectangle2D from = places.get(chosen);
        switch (key) {
            case ENTER, SPACE -> open.accept(shown.children().get(chosen));
            case LEFT -> go(from.getMinX() - 1, from.getMinY() + 1);
            case RIGHT -> go(from.getMaxX() + 1, from.getMinY() + 1);
            case UP -> go(from.getMinX() + 1, from.getMinY() - 1);
            case DOWN -> go(from.getMinX() + 1, from.getMaxY() + 1);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void go(double x, double y) {
        at(x, y).ifPresent(this::choose);
    }

    private Optional<Integer> at(double x, double y) {
        return IntStream.range(0, places.size())
                .filter(i -> places.get(i).contains(x, y))
                .boxed()
                .findFirst();
    }

    private void choose(int index) {
        if (chosen != index) {
            chosen = index;
            drawn = Optional.empty();
        }
        String text = words.prefix(shown.children().get(index), shown);
        canvas.setAccessibleText(text);
        Hint.explain(canvas, text);
    }

    /** Shows what is inside a prefix. */
    void show(PrefixNode node) {
        shown = node;
        places = List.of();
        chosen = 0;
        drawn = Optional.empty();
        if (!node.children().isEmpty()) {
            choose(0);
        }
    }

    @Override
    public void requestFocus() {
        canvas.requestFocus();
    }

    /** Called once per frame; draws only if something has changed. */
    void pulse() {
        Rectangle2D room = new Rectangle2D(0, 0, canvas.canvasWidth(), canvas.canvasHeight());
        if (drawn.filter(room::equals).isPresent()) {
            return;
        }
        drawn = Optional.of(room);
        places = Squares.of(shown.children().stream().map(PrefixNode::bytes).toList(), room);
        GraphicsContext graphics = canvas.clearLayer(0);
        for (int i = 0; i < places.size(); i++) {
            draw(graphics, shown.children().get(i), places.get(i), Token.shard(i));
        }
        if (!places.isEmpty()) {
            frame(graphics, places.get(chosen));
        }
    }

    private void frame(GraphicsContext graphics, Rectangle2D place) {
        Palette palette = canvas.palette();
        graphics.setStroke(palette.color(canvas.isFocused() ? Token.FOCUS : Token.LINE_STRONG));
        graphics.setLineWidth(2);
        graphics.strokeRect(
                place.getMinX() + 2,
                place.getMinY() + 2,
                Math.max(0, place.getWidth() - 4),
                Math.max(0, place.getHeight() - 4));
    }

    private void draw(GraphicsContext graphics, PrefixNode node, Rectangle2D place, Token tint) {
        Palette palette = canvas.palette();
        graphics.setFill(palette.mix(Token.SURFACE, tint, TINT));
        graphics.fillRect(
                place.getMinX() + 1,
                place.getMinY() + 1,
                Math.max(0, place.getWidth() - 2),
                Math.max(0, place.getHeight() - 2));
        double zoom = palette.zoom();
        if (Math.min(place.getWidth(), place.getHeight()) > ROOM_FOR_INNER * zoom) {
            double gap = GAP * zoom;
            double head = HEAD * zoom;
            Rectangle2D inside = new Rectangle2D(
                    place.getMinX() + gap,
                    place.getMinY() + head,
                    place.getWidth() - 2 * gap,
                    place.getHeight() - head - gap);
            List<PrefixNode> parts = node.children();
            List<Rectangle2D> inner =
                    Squares.of(parts.stream().map(PrefixNode::bytes).toList(), inside);
            for (int i = 0; i < inner.size(); i++) {
                drawInner(
                        graphics,
                        words.name(parts.get(i), node) + "   " + words.amount(parts.get(i)),
                        inner.get(i),
                        tint);
            }
        }
        label(graphics, words.name(node, shown), words.amount(node), place);
    }

    private void drawInner(GraphicsContext graphics, String name, Rectangle2D place, Token tint) {
        Palette palette = canvas.palette();
        graphics.setStroke(palette.color(tint, 2 * TINT));
        graphics.setLineWidth(1);
        graphics.strokeRect(place.getMinX() + 0.5, place.getMinY() + 0.5, place.getWidth(), place.getHeight());
        write(graphics, name, place, 12, Lettering.SMALL, Token.TEXT);
    }

    private void label(GraphicsContext graphics, String name, String size, Rectangle2D place) {
        write(graphics, name, place, 12, Lettering.TITLE, Token.TEXT);
        if (place.getHeight() > HEAD * canvas.palette().zoom()) {
            write(graphics, size, place, 28, Lettering.SMALL, Token.TEXT);
        }
    }

    /** Writes as much as fits, or nothing where that would be too little. */
    private void write(
            GraphicsContext graphics, String text, Rectangle2D place, double below, Lettering lettering, Token ink) {
        Brush brush = canvas.brush();
        double gap = GAP * brush.zoom();
        double middle = below * brush.zoom();
        String cut = brush.cut(text, place.getWidth() - 2 * gap, lettering);
        if (isReadable(text, cut) && middle + gap < place.getHeight()) {
            graphics.setFill(canvas.palette().color(ink));
            brush.text(graphics, cut, place.getMinX() + gap, place.getMinY() + middle, lettering, TextAlignment.LEFT);
        }
    }

    static boolean isReadable(String whole, String cut) {
        return cut.equals(whole) || cut.length() > 2;
    }

    /** Divides a rectangle so that each part has its share of the area and is as near to a square as possible (Bruls, Huizing, van Wijk: Squarified treemaps). */
    static final class Squares {
        private final List<Rectangle2D> parts = new ArrayList<>();
        private double x;
        private double y;
        private double width;
        private double height;

        private Squares(Rectangle2D room) {
            x = room.getMinX();
            y = room.getMinY();
            width = room.getWidth();
            height = room.getHeight();
        }

        /**
         * A part for each weight, in their order.
         *
         * @param weights the largest first
         */
        static List<Rectangle2D> of(List<Long> weights, Rectangle2D room) {
            double sum = weights.stream().mapToLong(Long::longValue).sum();
            Squares squares = new Squares(room);
            double scale = sum == 0 ? 0 : room.getWidth() * room.getHeight() / sum;
            int from = 0;
            while (from < weights.size()) {
                int to = from + 1;
                double area = weights.get(from) * scale;
                double worst = squares.worst(area, weights.get(from) * scale, weights.get(from) * scale);
                while (to < weights.size()) {
                    double more = area + weights.get(to) * scale;
                    double next = squares.worst(more, weights.get(from) * scale, weights.get(to) * scale);
                    if (next > worst) {
                        break;
                    }
                    area = more;
                    worst = next;
                    to++;
                }
                squares.place(weights.subList(from, to), area, scale);
                from = to;
            }
            return squares.parts;
        }

        /** The worst aspect ratio among the parts of a row laid along the shorter side; 1 is a square. */
        private double worst(double area, double largest, double smallest) {
            double side = Math.min(width, height);
            double ofLargest = side * side * largest / (area * area);
            double ofSmallest = area * area / (side * side * smallest);
            return Math.max(ofLargest, ofSmallest);
        }

        private void place(List<Long> row, double area, double scale) {
            boolean isColumn = width >= height;
            double side = Math.min(width, height);
            double depth = side == 0 ? 0 : area / side;
            double at = isColumn ? y : x;
            for (long weight : row) {
                double length = depth == 0 ? 0 : weight * scale / depth;
                parts.add(isColumn ? new Rectangle2D(x, at, depth, length) : new Rectangle2D(at, y, length, depth));
                at += length;
            }
            if (isColumn) {
                x += depth;
                width = Math.max(0, width - depth);
            } else {
                y += depth;
                height = Math.max(0, height - depth);
            }
        }
    }
}
