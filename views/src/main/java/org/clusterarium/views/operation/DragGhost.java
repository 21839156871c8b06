package org.clusterarium.views.operation;

import java.util.Locale;
import java.util.Optional;
import javafx.event.Event;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.operation.DragViewModel.Drag;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/**
 * A label beside the pointer that describes what is dragged. Put it on top of the whole window and call {@link #follow(Pane)}. It then moves with the drag; Esc
 * cancels the drag, and a release anywhere ends it.
 */
public final class DragGhost extends Pane {
    private static final double BESIDE = 14;
    /** The reason for a refused drop disappears when the pointer has moved this far, in pixels. */
    private static final double HIDE_DISTANCE = 80;

    private final DragViewModel model;
    private final MomentViewModel moment;
    private final Messages messages;
    private final VBox ghost = Parts.column("drag-ghost");
    private final Label what = Parts.label("", "strong");
    private final Label why = Parts.label("", "muted", "small");
    private final Subscription subscription;
    /** Where the last press or move was, in the scene. */
    private Point2D pointer = Point2D.ZERO;

    public DragGhost(DragViewModel model, MomentViewModel moment, Messages messages) {
        this.model = model;
        this.moment = moment;
        this.messages = messages;
        setMouseTransparent(true);
        setPickOnBounds(false);
        Parts.style(this, DragGhost.class, "Operation.css");
        ghost.setId("drag-ghost");
        ghost.getChildren().setAll(what, why);
        getChildren().setAll(ghost);
        subscription = model.drag().subscribe(this::show);
    }

    public void dispose() {
        subscription.unsubscribe();
    }

    /** Watches the gestures of the window whose root this is. */
    public void follow(Pane root) {
        root.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::move);
        root.addEventFilter(MouseEvent.MOUSE_PRESSED, this::move);
        // end the drag here, even if another view gets the release
        root.addEventFilter(MouseEvent.MOUSE_RELEASED, this::drop);
        root.addEventFilter(MouseEvent.MOUSE_MOVED, this::hideIfPointerLeft);
        root.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && model.drag().get().isPresent()) {
                model.cancel();
                event.consume();
            }
        });
    }

    /** Ends the drag. If the drop is refused, the reason stays at the pointer. */
    private void drop(MouseEvent release) {
        if (pointer.distance(release.getSceneX(), release.getSceneY()) >= 1) {
            // repeat the release as a move: the toolkit can drop the last moves of a quick drag, or all of them
            Event.fireEvent(
                    release.getTarget(),
                    release.copyFor(release.getSource(), release.getTarget(), MouseEvent.MOUSE_DRAGGED));
        }
        boolean isRefused = model.drag().get().filter(now -> !now.fits()).isPresent();
        model.drop();
        ghost.setVisible(isRefused);
    }

    private void hideIfPointerLeft(MouseEvent event) {
        if (ghost.isVisible()
                && Math.hypot(event.getSceneX() - ghost.getLayoutX(), event.getSceneY() - ghost.getLayoutY())
                        > HIDE_DISTANCE) {
            ghost.setVisible(false);
        }
    }

    private void move(MouseEvent event) {
        pointer = new Point2D(event.getSceneX(), event.getSceneY());
        ghost.setVisible(model.drag().get().isPresent());
        double x = event.getSceneX() + BESIDE;
        double y = event.getSceneY() + BESIDE;
        ghost.relocate(
                Math.min(x, Math.max(0, getWidth() - ghost.getWidth())),
                Math.min(y, Math.max(0, getHeight() - ghost.getHeight())));
    }

    private void show(Optional<Drag> drag) {
        ghost.setVisible(drag.isPresent());
        drag.ifPresent(now -> {
            what.setText(words(now));
            String reason = now.refusal()
                    .map(refusal -> messages.get("refusal." + refusal.name().toLowerCase(Locale.ROOT)))
                    .orElseGet(() -> now.target().isEmpty() ? messages.get("drag.hint") : "");
            Parts.showText(why, reason);
            Pill.setTone(ghost, now.refusal().isPresent() ? Tone.DANGER : now.fits() ? Tone.OK : Tone.INFO);
            ghost.autosize();
        });
    }

    private String words(Drag drag) {
        NodeNames names = NodeNames.of(moment.snapshot().get());
        Optional<String> target = drag.target().filter(id -> drag.fits()).map(names::of);
        if (drag.dragged() instanceof DragContent.Node node) {
            return target.map(name -> messages.get("drag.node.to", names.of(node.id()), name))
                    .orElseGet(() -> messages.get("drag.node", names.of(node.id())));
        }
        int size = model.slotsOf(drag).map(SlotSet::size).orElse(0);
        return target.map(name -> messages.get("drag.slots.to", size, name, size))
                .orElseGet(() -> messages.get("drag.slots", size, size));
    }
}
