package org.clusterarium.views.shell;

import javafx.scene.AccessibleRole;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.util.Subscription;
import org.clusterarium.views.control.Changes;

/** The gap at the left of the side column. Dragging it, or the arrow keys, change the column's width; a double click resets it. */
final class ColumnGrip extends Region {
    /** The column leaves the rest of the row to the picture. A small window does not change the remembered width. */
    private static final double MAX_SHARE = 0.55;

    private static final double KEY_STEP_EM = 2;

    private final Appearance appearance;
    private final Region column;
    private final Region row;
    private final Subscription updates;
    private double pressedX;
    private double pressedEm;

    /** @param row as wide as the picture and the column together */
    ColumnGrip(Appearance appearance, Region column, Region row, String name) {
        this.appearance = appearance;
        this.column = column;
        this.row = row;
        setId("column-grip");
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.THUMB);
        setAccessibleText(name);
        visibleProperty().bind(column.visibleProperty());
        managedProperty().bind(column.managedProperty());
        setOnMousePressed(event -> {
            pressedX = event.getSceneX();
            pressedEm = allowed(appearance.columnEm().get());
        });
        setOnMouseDragged(event -> choose(pressedEm + (pressedX - event.getSceneX()) / appearance.em()));
        setOnMouseClicked(event -> {
            if (event.getClickCount() == 2) {
                choose(WindowSettings.MIN_COLUMN_EM);
            }
        });
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.LEFT || event.getCode() == KeyCode.RIGHT) {
                choose(allowed(appearance.columnEm().get())
                        + (event.getCode() == KeyCode.LEFT ? KEY_STEP_EM : -KEY_STEP_EM));
                event.consume();
            }
        });
        updates = Changes.follow(this::fit, appearance.columnEm(), appearance.zoomPercent(), row.widthProperty());
    }

    private void choose(double em) {
        appearance.columnEm().set(allowed(em));
    }

    private double allowed(double em) {
        double widest = Math.clamp(
                MAX_SHARE * row.getWidth() / appearance.em(),
                WindowSettings.MIN_COLUMN_EM,
                WindowSettings.MAX_COLUMN_EM);
        return Math.clamp(em, WindowSettings.MIN_COLUMN_EM, widest);
    }

    private void fit() {
        column.setStyle("-fx-pref-width: " + allowed(appearance.columnEm().get()) + "em;");
    }

    void dispose() {
        updates.unsubscribe();
    }
}
