package org.clusterarium.test.window;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.TreeTableRow;
import javafx.scene.image.WritableImage;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Stage;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.window.RemoteConnections;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;
import org.testfx.api.FxRobot;

/** The composed window that connects to servers of others, and a person before it with mouse and keyboard. */
final class ConnectedWindow implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 60;

    private final FxRobot robot = new FxRobot();
    private final WindowViewModel window;
    private final RemoteConnections connections;
    private final FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE);
    private final WindowView view;
    private final Stage stage;

    /** @param folder for settings, journals and the audit log */
    ConnectedWindow(Path folder) {
        this(folder, 1440, 900);
    }

    /** Of another size, in pixels. */
    ConnectedWindow(Path folder, int width, int height) {
        LabWindow.startToolkit();
        window = LabWindow.onFx(() -> new WindowViewModel(WindowSettings.DEFAULT, Platform::runLater));
        connections = new RemoteConnections(
                window,
                new Properties(),
                Map.of("CLUSTERARIUM_CONFIG_DIR", folder.toString(), "CLUSTERARIUM_STATE_DIR", folder.toString()));
        view = LabWindow.onFx(() -> {
            window.connections().set(Optional.of(connections));
            return new WindowView(window);
        });
        stage = LabWindow.onFx(() -> {
            Stage made = new Stage();
            made.setScene(new Scene(view, width, height));
            made.show();
            made.requestFocus();
            return made;
        });
        robot.targetWindow(stage);
    }

    WindowViewModel window() {
        return window;
    }

    FxRobot robot() {
        return robot;
    }

    /** Connects through the dialog, and switches to OPERATE. */
    void operate(String address, int nodes) {
        press("connect");
        type("connect-seeds", address);
        click("connect-connect");
        Await.until(nodes + " nodes answer", TIMEOUT_SECONDS, () -> answering() == nodes, this::evidence);
        click("mode-pill");
        Await.until("the mode is OPERATE", TIMEOUT_SECONDS, () -> mode() == ConnectionMode.OPERATE);
    }

    /** Judges the deployments that are open now, as the application does, and shows the page of all. */
    void showFleet() {
        onFx(() -> {
            window.fleet().fleet().set(fleet);
            fleet.watch(List.copyOf(window.deployments()));
        });
        press("fleet");
    }

    /** Runs an action as the command palette does. */
    void press(String action) {
        onFx(() -> view.run(action));
    }

    /** Selects a node and runs an action in the same frame, because a new risk clears the selection. */
    void pressFor(NodeId node, String action) {
        onFx(() -> {
            window.selection().node().set(Optional.of(node));
            view.run(action);
        });
    }

    void click(String id) {
        Await.until(
                "#" + id + " can be used",
                TIMEOUT_SECONDS,
                () -> get(() ->
                        lookup(id).filter(control -> !control.isDisabled()).isPresent()),
                this::evidence);
        leaveLastClick(robot, id);
        // looked for each time, because the control may be replaced meanwhile
        robot.clickOn(
                still(() -> lookup(id).map(found -> at(found, 0.5, 0.5)).orElseGet(ConnectedWindow::nowhere)),
                MouseButton.PRIMARY);
    }

    /** The buttons of an operation take each other's places. Two quick clicks there would count as a double click, unless the pointer moves in between. */
    static void leaveLastClick(FxRobot robot, String id) {
        if (id.startsWith("operation-")) {
            robot.moveBy(-25, 0);
        }
    }

    void key(KeyCode... keys) {
        robot.press(keys).release(keys);
    }

    /** Replaces what is in a field, as pasting does: single keys take the robot a tenth of a second each. */
    void type(String id, String text) {
        TextInputControl field = (TextInputControl) node(id);
        robot.clickOn(field);
        onFx(() -> {
            field.selectAll();
            field.replaceSelection(text);
        });
    }

    /** A point of a control on the screen, from 0 to 1 in both directions. */
    Point2D point(Node control, double x, double y) {
        return still(() -> at(control, x, y));
    }

    private static Point2D at(Node control, double x, double y) {
        Bounds bounds = control.localToScreen(control.getBoundsInLocal());
        return bounds == null
                ? nowhere()
                : new Point2D(bounds.getMinX() + x * bounds.getWidth(), bounds.getMinY() + y * bounds.getHeight());
    }

    /** Of a control that is not in the window; no two of these are the same place. */
    private static Point2D nowhere() {
        return new Point2D(Double.NaN, Double.NaN);
    }

    /** A point on the screen when it moves no more: what was opened or closed a moment ago gives or takes room with the next frames. */
    Point2D still(Supplier<Point2D> place) {
        AtomicReference<Point2D> last = new AtomicReference<>(Point2D.ZERO);
        Await.until("the window stands still", TIMEOUT_SECONDS, () -> {
            Point2D now = get(() -> {
                layOut(0);
                return place.get();
            });
            return now.equals(last.getAndSet(now));
        });
        return last.get();
    }

    /** Draws the frames that a page needs: its styles come with the first, its sizes with the second. */
    void settle() {
        for (int frame = 0; frame < 4; frame++) {
            onFx(() -> layOut(100_000));
        }
    }

    private void layOut(long elapsedMicros) {
        stage.getScene().getRoot().applyCss();
        stage.getScene().getRoot().layout();
        view.renderFrame(elapsedMicros);
    }

    /** Waits until a visible control with this id is in the window. */
    Node node(String id) {
        // the control may be replaced right after it was seen, so the one that was seen counts
        AtomicReference<Optional<Node>> seen = new AtomicReference<>(Optional.empty());
        Await.until(
                "#" + id + " is in the window",
                TIMEOUT_SECONDS,
                () -> seen.updateAndGet(none -> get(() -> lookup(id))).isPresent(),
                this::evidence);
        return seen.get().orElseThrow();
    }

    boolean isShown(String id) {
        return get(() -> lookup(id).isPresent());
    }

    private Optional<Node> lookup(String id) {
        return find("#" + id).stream().filter(ConnectedWindow::isVisible).findFirst();
    }

    /** All nodes of the scene that fit a selector of CSS; on the window's thread. */
    List<Node> find(String selector) {
        return List.copyOf(stage.getScene().getRoot().lookupAll(selector));
    }

    /** The view of a kind, which is there once; on the window's thread. */
    <V extends Node> V part(Class<V> kind) {
        return find("*").stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst()
                .orElseThrow();
    }

    private static boolean isVisible(Node node) {
        for (Node at = node; at != null; at = at.getParent()) {
            if (!at.isVisible()) {
                return false;
            }
        }
        return true;
    }

    void awaitText(String id, String part) {
        Await.until(id + " says " + part, TIMEOUT_SECONDS, () -> text(id).contains(part), () -> text(id));
    }

    /** All texts in a control. */
    String text(String id) {
        Node node = node(id);
        return get(() -> {
            StringBuilder text = new StringBuilder();
            collect(node, text);
            // which keeps a host and its port in one line
            return text.toString().replace("\uFEFF", "").strip();
        });
    }

    private static void collect(Node node, StringBuilder text) {
        if (node instanceof Labeled labeled && !(node instanceof TreeTableRow)) {
            text.append(labeled.getText()).append('\n');
        } else if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().stream().filter(Node::isVisible).forEach(child -> collect(child, text));
        }
    }

    /** All texts of the window, for the message of a failure. */
    String evidence() {
        return get(() -> {
            StringBuilder text = new StringBuilder();
            collect(stage.getScene().getRoot(), text);
            return text.toString();
        });
    }

    /** How many servers answer. */
    long answering() {
        return get(() -> window.moment().snapshot().get().nodes().values().stream()
                .filter(NodeStatus::reachable)
                .count());
    }

    ConnectionMode mode() {
        return get(() -> window.moment().deployment().get().orElseThrow().mode());
    }

    <T> T get(Supplier<T> task) {
        return LabWindow.onFx(() -> Objects.requireNonNull(task.get()));
    }

    void onFx(Runnable task) {
        LabWindow.onFx(() -> {
            task.run();
            return true;
        });
    }

    /** Writes what the window shows to a file, for people. */
    void picture(String name) {
        WritableImage image = get(() -> {
            view.renderFrame(400_000);
            layOut(400_000);
            return stage.getScene().snapshot(null);
        });
        Pictures.write(image, name);
    }

    /** As when the application ends: everything is written when this returns. */
    void closeConnections() {
        connections.close();
    }

    @Override
    public void close() {
        fleet.close();
        closeConnections();
        onFx(() -> {
            stage.hide();
            view.dispose();
            // the toolkit keeps hidden stages, and with their scenes all simulations
            stage.setScene(null);
        });
    }
}
