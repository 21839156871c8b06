package org.clusterarium.screenshots;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Polygon;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javax.imageio.ImageIO;
import org.clusterarium.app.engine.monitor.lab.SimulatedSession;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.app.window.FramePng;
import org.clusterarium.app.window.Gif;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.screenshots.scene.PicturedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.topology.TopologyView;

/**
 * Records the animated GIF of the README. In the real window, a robot mouse adds a node and follows that news, drags slots, and kills a host. The simulation advances by a fixed step
 * per frame.
 */
final class Film {
    static final String FILE_NAME = "failover.gif";

    private static final LabOptions SHAPE = new LabOptions(3, 3, 1, 7000, 3_000);
    private static final long FRAME_MICROS = 150_000;
    private static final int FRAME_CENTIS = 15;
    /** The last frame stays long enough to be read. */
    private static final int LAST_CENTIS = 400;

    private static final int MAX_FRAMES = 600;
    private static final int MOUSE_MOVE_FRAMES = 5;

    private final VirtualLab lab;
    private final Painter painter;
    private final Robot mouse;
    /** The frames as PNG, because hundreds of uncompressed pictures would not fit into memory. */
    private final List<byte[]> frames = new ArrayList<>();

    private Point2D pointer = new Point2D(640, 110);

    private Film(VirtualLab lab, Painter painter) {
        this.lab = lab;
        this.painter = painter;
        mouse = painter.ask(view -> new Robot());
    }

    /** Plays the scene once and writes the GIF into the folder. */
    static void shoot(Path folder) throws IOException {
        try (SimulatedSession session =
                SimulatedSession.start(new VirtualLab.Options("three hosts", SHAPE, 42), OperationService::onLab)) {
            VirtualLab lab = session.lab().toCompletableFuture().join();
            try (Painter painter = Painter.open(new Picture(
                    "failover", (seed, language) -> new PicturedLab(lab), 1280, 720, Theme.DARK, Locale.ENGLISH, 42))) {
                Film film = new Film(lab, painter);
                film.play();
                Gif.write(film::decodeFrame, film.frames.size(), FRAME_CENTIS, LAST_CENTIS, folder.resolve(FILE_NAME));
            }
        }
    }

    private void play() {
        recordUntil(() -> labelStartsWith("#health-state", "Healthy"));
        click("#picture-gossip");
        hold(5);
        frames.clear();
        hold(8);
        click("#picture-add-node-host03");
        recordUntil(() -> painter.ask(view -> ((TopologyView) view.lookup("#picture"))
                .scene()
                .news()
                .followed()
                .filter(news -> news.unaware().isEmpty())
                .isPresent()));
        hold(24);
        click("#picture-gossip");
        hold(8);
        moveTo(inPicture(picture -> picture.placeOf(4_700)));
        act(() -> mouse.mousePress(MouseButton.PRIMARY));
        moveTo(inPicture(picture -> picture.placeOf(5_460)));
        moveTo(inPicture(picture -> picture.scene().ownerOf(HashSlot.COUNT - 1).flatMap(picture::placeOf)));
        hold(4);
        act(() -> mouse.mouseRelease(MouseButton.PRIMARY));
        hold(10);
        click("#operation-apply");
        recordUntil(() -> labelStartsWith("#operation-phase", "DONE"));
        click("#operation-close");
        click("#picture-kill-host02");
        recordUntil(() -> lab.happened(TraceEvent.Promoted.class));
        hold(24);
    }

    private boolean labelStartsWith(String selector, String word) {
        return painter.ask(view -> view.lookup(selector) instanceof Labeled label
                && label.getText().startsWith(word));
    }

    private Point2D inPicture(Function<TopologyView, Optional<Point2D>> place) {
        return painter.ask(
                view -> place.apply((TopologyView) view.lookup("#picture")).orElseThrow());
    }

    private void click(String selector) {
        recordUntil(() -> painter.ask(view -> view.lookup(selector) instanceof Node button && !button.isDisabled()));
        moveTo(painter.ask(view -> {
            Bounds bounds =
                    view.lookup(selector).localToScreen(view.lookup(selector).getLayoutBounds());
            return new Point2D(bounds.getCenterX(), bounds.getCenterY());
        }));
        act(() -> mouse.mouseClick(MouseButton.PRIMARY));
    }

    private void moveTo(Point2D target) {
        Point2D from = pointer;
        for (int step = 1; step <= MOUSE_MOVE_FRAMES; step++) {
            pointer = from.interpolate(target, step / (double) MOUSE_MOVE_FRAMES);
            act(() -> mouse.mouseMove(pointer));
        }
    }

    private void act(Runnable move) {
        painter.ask(view -> {
            move.run();
            return view;
        });
        recordFrame();
    }

    private void hold(int count) {
        IntStream.range(0, count).forEach(any -> recordFrame());
    }

    private void recordUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            recordFrame();
        }
    }

    private void recordFrame() {
        if (frames.size() > MAX_FRAMES) {
            throw new IllegalStateException("The film waits for something that does not happen");
        }
        long next = lab.nowMicros() + FRAME_MICROS;
        // at its usual speed, so that a plan gets as many answers in a frame as it does for a user
        lab.clock().orElseThrow().run(1);
        while (lab.nowMicros() < next) {
            LockSupport.parkNanos(1_000_000);
        }
        lab.clock().orElseThrow().run(0);
        BufferedImage image = FramePng.opaque(painter.after(FRAME_MICROS));
        drawPointer(image, painter.ask(view -> view.screenToLocal(pointer)));
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "png", png);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        frames.add(png.toByteArray());
    }

    private BufferedImage decodeFrame(int number) {
        try {
            BufferedImage read = ImageIO.read(new ByteArrayInputStream(frames.get(number)));
            BufferedImage opaque = new BufferedImage(read.getWidth(), read.getHeight(), BufferedImage.TYPE_INT_RGB);
            opaque.getGraphics().drawImage(read, 0, 0, null);
            return opaque;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Draws the mouse pointer, which a window snapshot does not include. */
    private static void drawPointer(BufferedImage image, Point2D at) {
        Polygon arrow = new Polygon(new int[] {0, 0, 5, 9, 12, 8, 15}, new int[] {0, 21, 16, 24, 22, 15, 15}, 7);
        Graphics2D graphics = image.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.translate(at.getX(), at.getY());
        graphics.setColor(Color.WHITE);
        graphics.fill(arrow);
        graphics.setColor(Color.BLACK);
        graphics.setStroke(new BasicStroke(1.2f));
        graphics.draw(arrow);
        graphics.dispose();
    }
}
