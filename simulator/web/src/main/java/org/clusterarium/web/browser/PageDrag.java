package org.clusterarium.web.browser;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.operation.DragContent;
import org.clusterarium.views.operation.Shares;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.topology.PictureGestures;

/** Slots that a reader selects and drags to a master, with the gestures of the window. Points are in the pixels of the scene. */
final class PageDrag implements PictureGestures.Hand {
    private final PageLab lab;
    private final PagePlayer player;
    private final PictureGestures gestures = new PictureGestures(this);
    private SlotSet selected = SlotSet.EMPTY;
    private Optional<DragContent> carried = Optional.empty();
    /** The master under the pointer, if it can take the slots. */
    private Optional<NodeId> target = Optional.empty();
    /** The slots that a drop would move now. */
    private SlotSet slots = SlotSet.EMPTY;

    private boolean hasSelected;
    private double pointerX;
    private double pointerY;

    /** What the end of a gesture has led to. */
    enum Drop {
        /** No slots were carried. */
        NOTHING,
        MOVED,
        /** The pointer was not over another master that answers. */
        REFUSED,
        /** Other slots were still moving. */
        BUSY
    }

    PageDrag(PageLab lab, PagePlayer player) {
        this.lab = lab;
        this.player = player;
    }

    /** Whether a drag from this point would pick up slots. */
    static boolean hasSlotsAt(LiveScene scene, double x, double y) {
        return scene.bar().isPresent()
                && scene.nodeAt(x, y)
                        .flatMap(scene::actor)
                        .filter(actor -> !actor.slots().isEmpty())
                        .isPresent();
    }

    void press(LiveScene scene, double x, double y) {
        hasSelected = false;
        gestures.press(scene, x, y, false);
    }

    void move(LiveScene scene, double x, double y) {
        pointerX = x;
        pointerY = y;
        gestures.move(scene, x, y);
    }

    /** Ends the gesture. Slots that are over a master begin to move there. */
    Drop drop() {
        Drop drop = slots.isEmpty()
                ? Drop.NOTHING
                : target.isEmpty()
                        ? Drop.REFUSED
                        : lab.run().transferAt(player.momentMicros()).isPresent() ? Drop.BUSY : Drop.MOVED;
        if (drop == Drop.MOVED) {
            player.act(PageMove.Kind.SLOTS, PageMove.detailsOf(slots, target.orElseThrow()));
        }
        boolean keepsSelection = drop == Drop.NOTHING ? hasSelected : drop != Drop.MOVED;
        selected = keepsSelection ? selected : SlotSet.EMPTY;
        cancel();
        return drop;
    }

    void cancel() {
        gestures.release();
        carried = Optional.empty();
        slots = SlotSet.EMPTY;
    }

    /** Shows the slots that are carried. */
    void addTo(Motion motion) {
        if (!slots.isEmpty()) {
            motion.addDrag(slots, target, pointerX, pointerY);
        }
    }

    @Override
    public SlotSet selected() {
        return selected;
    }

    @Override
    public void select(SlotSet chosen) {
        selected = chosen;
        hasSelected = true;
    }

    @Override
    public void pickUp(DragContent content) {
        carried = Optional.of(content);
    }

    @Override
    public void over(Optional<NodeId> node) {
        DeploymentSnapshot shown = lab.timeline().snapshotAt(player.momentMicros());
        Optional<NodeId> fitting =
                node.filter(one -> DragContent.refusalBy(one, shown).isEmpty() && !isThereAlready(one, shown));
        if (slots.isEmpty() || !fitting.equals(target)) {
            target = fitting;
            slots = carried.map(content -> switch (content) {
                        case DragContent.Slots chosen -> chosen.slots();
                        case DragContent.Share share ->
                            new Shares(shown.topology(), List.of()).even(share.source(), fitting);
                        case DragContent.Node _ -> SlotSet.EMPTY;
                    })
                    .orElse(SlotSet.EMPTY);
        }
    }

    private boolean isThereAlready(NodeId master, DeploymentSnapshot shown) {
        return carried.filter(content -> content instanceof DragContent.Slots chosen
                        ? chosen.slots().minus(shown.topology().slotsOf(master)).isEmpty()
                        : content.equals(new DragContent.Share(master)))
                .isPresent();
    }
}
