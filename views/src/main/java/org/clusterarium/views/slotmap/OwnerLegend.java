package org.clusterarium.views.slotmap;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseDragEvent;
import javafx.scene.layout.Pane;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.NodeGlyph;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.operation.DragViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/**
 * The slot map's legend: one line with a chip for each master, with its colour and slot count. Masters without slots are included as drop targets. Chips that do not
 * fit are shown as a count.
 */
final class OwnerLegend extends Pane {
    private static final PseudoClass DROP = PseudoClass.getPseudoClass("drop");
    private static final PseudoClass MOVING = PseudoClass.getPseudoClass("moving");
    private static final double GAP_EM = 0.5;
    /** The minimum width of a chip. Only chips that may fit are created, because each takes milliseconds to create and style, even if hidden. */
    private static final double NARROWEST_EM = 5;

    private static final int FEWEST_CHIPS = 8;

    private final SlotMapViewModel viewModel;
    private final Messages messages;
    private final Quantities quantities;
    private final Label more = Parts.label("", "muted", "small");
    private Optional<DragViewModel> drag = Optional.empty();
    private Function<NodeId, Optional<ContextMenu>> menu = node -> Optional.empty();
    private Supplier<List<SlotMove>> moves = List::of;
    private List<SlotMove> moving = List.of();
    private DeploymentSnapshot shownSnapshot = DeploymentSnapshot.EMPTY;
    private List<Owner> owners = List.of();
    private int maxChips;

    private record Owner(
            NodeId id, String name, String fullName, int shard, int slots, boolean usable, int leaving, int incoming) {}

    OwnerLegend(SlotMapViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        getStyleClass().add("owner-legend");
    }

    void setDrag(DragViewModel model) {
        drag = Optional.of(model);
    }

    void setMenu(Function<NodeId, Optional<ContextMenu>> nodeMenu) {
        menu = nodeMenu;
    }

    void setMoves(Supplier<List<SlotMove>> source) {
        moves = source;
    }

    /** Called once per frame; builds chips only when an owner changed. */
    void update() {
        DeploymentSnapshot snapshot = viewModel.moment().snapshot().get();
        List<SlotMove> currentMoves = moves.get();
        int chipsThatMayFit = Math.max(
                FEWEST_CHIPS, (int) (getWidth() / (NARROWEST_EM * more.getFont().getSize())));
        if (snapshot == shownSnapshot && currentMoves == moving && chipsThatMayFit <= maxChips) {
            return;
        }
        shownSnapshot = snapshot;
        moving = currentMoves;
        NodeNames names = NodeNames.of(snapshot);
        List<Owner> now = RivalOwners.of(snapshot).shown(snapshot.topology()).masters().stream()
                .filter(ClusterNode::isMember)
                .sorted(ClusterNode.BY_LOWEST_SLOT)
                .map(node -> new Owner(
                        node.id(),
                        names.of(node.id()),
                        node.hostname().isEmpty()
                                ? node.name()
                                : node.hostname() + ":" + node.address().port(),
                        viewModel.moment().shards().of(node.id()),
                        node.slots().size(),
                        node.isUsable(),
                        slots(SlotMove::source, node.id()),
                        slots(SlotMove::target, node.id())))
                .toList();
        if (!now.equals(owners) || chipsThatMayFit > maxChips) {
            owners = now;
            maxChips = chipsThatMayFit;
            List<Node> chips =
                    new ArrayList<>(now.stream().limit(maxChips).map(this::chip).toList());
            chips.add(more);
            getChildren().setAll(chips);
        }
    }

    private int slots(Function<SlotMove, NodeId> end, NodeId node) {
        return moving.stream()
                .filter(move -> end.apply(move).equals(node))
                .mapToInt(move -> move.slots().size())
                .sum();
    }

    private String text(Owner owner) {
        String text = owner.name() + "  " + quantities.count(owner.slots());
        text += owner.leaving() > 0 ? "  −" + quantities.count(owner.leaving()) : "";
        return text + (owner.incoming() > 0 ? "  +" + quantities.count(owner.incoming()) : "");
    }

    private String help(Owner owner) {
        String text = messages.get(
                "legend.chip",
                owner.name().contains("…") ? owner.fullName() : owner.name(),
                quantities.count(owner.slots()));
        boolean moves = owner.leaving() + owner.incoming() > 0;
        return moves
                ? text + "\n"
                        + messages.get(
                                "legend.moving", quantities.count(owner.leaving()), quantities.count(owner.incoming()))
                : text;
    }

    private Label chip(Owner owner) {
        NodeGlyph glyph = new NodeGlyph();
        glyph.show(true, !owner.usable(), owner.shard());
        Label chip = new Label(text(owner), glyph);
        chip.pseudoClassStateChanged(MOVING, owner.leaving() + owner.incoming() > 0);
        chip.setId("owner-" + owner.name().replace(':', '-'));
        chip.getStyleClass().add("owner-chip");
        chip.setTooltip(new Tooltip(help(owner)));
        chip.setOnMouseClicked(event -> viewModel.selection().node().set(Optional.of(owner.id())));
        chip.setOnContextMenuRequested(event -> {
            menu.apply(owner.id()).ifPresent(made -> made.show(chip, event.getScreenX(), event.getScreenY()));
            event.consume();
        });
        chip.addEventHandler(MouseDragEvent.MOUSE_DRAG_ENTERED, event -> over(chip, Optional.of(owner.id())));
        chip.addEventHandler(MouseDragEvent.MOUSE_DRAG_EXITED, event -> over(chip, Optional.empty()));
        chip.addEventHandler(MouseDragEvent.MOUSE_DRAG_RELEASED, event -> chip.pseudoClassStateChanged(DROP, false));
        return chip;
    }

    private void over(Label chip, Optional<NodeId> node) {
        drag.ifPresent(model -> {
            model.over(node);
            chip.pseudoClassStateChanged(
                    DROP, model.drag().get().filter(DragViewModel.Drag::fits).isPresent());
        });
    }

    private double gap() {
        return GAP_EM * more.getFont().getSize();
    }

    @Override
    protected void layoutChildren() {
        double x = 0;
        int shown = 0;
        List<Node> chips = getChildren();
        double reserve = more.prefWidth(-1);
        for (int i = 0; i < chips.size() - 1; i++) {
            Node chip = chips.get(i);
            double width = Math.ceil(chip.prefWidth(-1));
            boolean isLast = i == owners.size() - 1;
            boolean fits = shown == i && x + width + (isLast ? 0 : gap() + reserve) <= getWidth();
            chip.setVisible(fits);
            if (fits) {
                chip.resizeRelocate(x, 0, width, getHeight());
                x += width + gap();
                shown++;
            }
        }
        more.setVisible(shown < owners.size());
        more.setText(messages.get("legend.more", owners.size() - shown));
        more.resizeRelocate(x, 0, more.prefWidth(-1), getHeight());
    }

    @Override
    protected double computePrefHeight(double width) {
        return getChildren().stream()
                .mapToDouble(chip -> chip.prefHeight(-1))
                .max()
                .orElse(0);
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }
}
