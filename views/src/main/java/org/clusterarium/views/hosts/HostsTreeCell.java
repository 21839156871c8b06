package org.clusterarium.views.hosts;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.control.TreeCell;
import javafx.scene.layout.HBox;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.views.control.FittingLabel;
import org.clusterarium.views.control.NodeGlyph;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Draws one line of the hosts tree. */
final class HostsTreeCell extends TreeCell<TreeLine> {
    private static final PseudoClass HOST = PseudoClass.getPseudoClass("host");
    private static final PseudoClass KILLED = PseudoClass.getPseudoClass("killed");
    private static final PseudoClass DOWN = PseudoClass.getPseudoClass("down");
    private static final PseudoClass LAGGING = PseudoClass.getPseudoClass("lagging");

    private final Messages messages;
    private final Quantities quantities;
    private final Label hostName = Parts.fixedLabel("", "host-name");
    private final Label hostState = Parts.fixedLabel("", "host-state");
    private final FittingLabel address = new FittingLabel("host-address");
    private final HBox hostLine;
    private final NodeGlyph glyph = new NodeGlyph();
    private final Label port = Parts.fixedLabel("", "node-port");
    private final FittingLabel detail = new FittingLabel("node-detail");
    private final Label badge = Parts.fixedLabel("");
    private final HBox nodeLine;
    private Subscription changes = Subscription.EMPTY;

    HostsTreeCell(Messages messages) {
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        getStyleClass().add("hosts-cell");
        // as wide as the tree and no wider: the detail is cut, never scrolled away
        setPrefWidth(0);
        hostLine = Parts.row("hosts-line", hostName, hostState, Parts.gap(), address);
        nodeLine = Parts.row("hosts-line", glyph, port, detail, Parts.gap(), badge);
    }

    @Override
    protected void updateItem(TreeLine line, boolean empty) {
        super.updateItem(line, empty);
        changes.unsubscribe();
        changes = Subscription.EMPTY;
        setDisclosureNode(null);
        setText(null);
        if (empty || line == null) {
            List.of(HOST, KILLED, DOWN, LAGGING).forEach(state -> pseudoClassStateChanged(state, false));
            setGraphic(null);
            setAccessibleText(null);
        } else {
            changes = line.row().subscribe(this::show);
        }
    }

    private void show(TreeRow row) {
        pseudoClassStateChanged(HOST, row instanceof TreeRow.HostRow);
        switch (row) {
            case TreeRow.HostRow host -> showHost(host);
            case TreeRow.NodeRow node -> showNode(node);
        }
    }

    private void showHost(TreeRow.HostRow host) {
        boolean killed = host.state() == ProcessState.KILLED;
        pseudoClassStateChanged(KILLED, killed);
        pseudoClassStateChanged(DOWN, false);
        pseudoClassStateChanged(LAGGING, false);
        String shown = NodeNames.cut(host.name());
        hostName.setText(shown);
        hostName.setTooltip(shown.equals(host.name()) ? null : new Tooltip(host.name()));
        boolean worthAWord = killed || host.state() == ProcessState.PAUSED;
        String state = messages.get("host." + host.state().name().toLowerCase(Locale.ROOT));
        hostState.setText(worthAWord ? state : "");
        address.setWordings(List.of(host.place(), ""));
        setAccessibleText(messages.get("host.accessible", host.name(), host.address(), state));
        setGraphic(hostLine);
    }

    private void showNode(TreeRow.NodeRow node) {
        boolean down = node.badge() == NodeBadge.FAIL || node.process() == ProcessState.KILLED;
        pseudoClassStateChanged(KILLED, false);
        pseudoClassStateChanged(DOWN, down);
        glyph.show(node.role().master(), down, node.role().shard());
        port.setText(node.port());
        detail.setWordings(detail(node));
        pseudoClassStateChanged(LAGGING, NodeStatus.isLagging(node.figures().lagBytes()));
        String state = messages.get("badge." + node.badge().name().toLowerCase(Locale.ROOT));
        badge.setText(state);
        Parts.show(badge, node.badge() != NodeBadge.NONE);
        badge.getStyleClass()
                .setAll("label", "badge", "badge-" + node.badge().name().toLowerCase(Locale.ROOT));
        String role = messages.get(node.role().master() ? "role.master" : "role.replica");
        setAccessibleText(messages.get("node.accessible", node.port(), role, state, detail.fullText())
                .replaceAll("[,，] *$", ""));
        setGraphic(nodeLine);
    }

    /** From everything to the least that still says something; a badge takes the room of the last figure. */
    private List<String> detail(TreeRow.NodeRow node) {
        boolean badged = node.badge() != NodeBadge.NONE;
        if (node.badge() == NodeBadge.FAIL || node.process() == ProcessState.KILLED) {
            return List.of("");
        }
        if (node.masterName().isPresent()) {
            String master = "→ " + node.masterName().get();
            OptionalLong lag = node.figures().lagBytes();
            if (badged || lag.isEmpty()) {
                return List.of(master, "");
            }
            String behind = messages.get("lag", quantities.bytes(lag.getAsLong()));
            return List.of(master + " · " + behind, NodeStatus.isLagging(lag) ? behind : master, "");
        }
        OptionalLong keys = node.figures().keys();
        if (node.figures().slots().isEmpty()) {
            return badged || keys.isEmpty()
                    ? List.of("")
                    : List.of(messages.get("keys", quantities.brief(keys.getAsLong())), "");
        }
        String slots =
                messages.get("slots", quantities.count(node.figures().slots().getAsInt()));
        return badged || keys.isEmpty()
                ? List.of(slots, "")
                : List.of(slots + " · " + messages.get("keys", quantities.brief(keys.getAsLong())), slots, "");
    }
}
