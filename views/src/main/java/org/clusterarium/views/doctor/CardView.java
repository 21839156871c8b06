package org.clusterarium.views.doctor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.WrappedAddresses;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card of one finding: severity, description, why it matters, evidence, affected nodes and remedy. */
final class CardView extends VBox {
    /**
     * The actions of a card's buttons.
     *
     * @param plan stages a plan that repairs what can be repaired
     * @param open performs the action of a finding
     * @param accept takes the kind of a risk, and the reason why the user accepts it
     */
    record Actions(
            SelectionViewModel selection,
            Optional<Runnable> plan,
            Consumer<FindingAction> open,
            BiConsumer<String, String> accept) {}

    private static final int MAX_LINKS = 2;

    CardView(DoctorReport.Card card, Messages texts, Actions actions) {
        DoctorReport.Condition condition = DoctorReport.Condition.of(card.severity());
        getStyleClass().add("doctor-card");
        Pill.setTone(this, condition.tone);
        FontIcon icon = new FontIcon(condition.icon);
        icon.getStyleClass().add("doctor-mark");
        LinkedTitle what = new LinkedTitle(card.what(), linkTargets(card, texts, actions.selection()));
        HBox.setHgrow(what, Priority.ALWAYS);
        HBox title = Parts.row("doctor-title", icon, what);
        Label why = Parts.paragraph(card.why(), "muted", "small");
        getChildren().add(title);
        // the buttons come first, so that a short column shows them
        if (card.isRepairable()) {
            actions.plan().ifPresent(plan -> getChildren().add(planButton(texts, plan)));
        }
        card.action().ifPresent(action -> getChildren().add(actionButton(action, texts, actions)));
        card.action().flatMap(FindingAction::alternative).ifPresent(action -> {
            Button second = actionButton(action, texts, actions);
            second.getStyleClass().remove("accent");
            getChildren().add(second);
        });
        getChildren().add(why);
        for (String fact : card.evidence()) {
            Label evidence = Parts.paragraph(WrappedAddresses.unbroken(fact), "doctor-evidence");
            getChildren().add(evidence);
        }
        if (!what.others().isEmpty()) {
            getChildren().add(what.others().size() > MAX_LINKS ? folded(what.others(), texts) : links(what.others()));
        }
        Label help = Parts.paragraph(card.help(), "small");
        getChildren().add(help);
        card.risk()
                .ifPresent(kind -> getChildren()
                        .add(new RiskForm(texts, reason -> actions.accept().accept(kind, reason))));
        setAccessibleRole(AccessibleRole.TEXT);
        setFocusTraversable(true);
        setAccessibleText(String.join(". ", card.word(), card.what(), card.why(), card.help()));
    }

    private static FlowPane links(Map<String, LinkedTitle.Link> targets) {
        FlowPane row = new FlowPane();
        row.getStyleClass().add("doctor-links");
        targets.forEach((name, target) -> {
            Button link = new Button(name);
            LinkedTitle.follow(link, target);
            link.setWrapText(true);
            Parts.keepWithin(link, row);
            row.getChildren().add(link);
        });
        return row;
    }

    /** Collapses the node links behind one hyperlink, so that a finding about all nodes takes no more room than one about a single node. */
    private static VBox folded(Map<String, LinkedTitle.Link> targets, Messages texts) {
        Hyperlink open = new Hyperlink(texts.get("nodes.show", targets.size()));
        open.getStyleClass().add("doctor-accept");
        VBox place = new VBox(open);
        open.setOnAction(event -> {
            FlowPane links = links(targets);
            place.getChildren().setAll(links);
            links.getChildren().getFirst().requestFocus();
        });
        return place;
    }

    private static Button actionButton(FindingAction action, Messages texts, Actions actions) {
        Button button = Parts.button(
                texts.get(action.key(), action.subject()),
                () -> actions.open().accept(action),
                "compact",
                "accent",
                "doctor-action");
        // a long text must not widen all cards
        button.setWrapText(true);
        button.setMinSize(0, USE_PREF_SIZE);
        return button;
    }

    private static Button planButton(Messages texts, Runnable plan) {
        Button button = new Button(texts.get("plan"), new FontIcon("mdi2w-wrench-outline"));
        button.getStyleClass().addAll("compact", "accent", "doctor-plan");
        button.setTooltip(new Tooltip(texts.get("plan.help")));
        button.setOnAction(event -> plan.run());
        return button;
    }

    private static Map<String, LinkedTitle.Link> linkTargets(
            DoctorReport.Card card, Messages texts, SelectionViewModel chosen) {
        Map<String, LinkedTitle.Link> linkTargets = new LinkedHashMap<>();
        for (DoctorReport.NodeLink node : card.nodes()) {
            linkTargets.put(
                    node.name(),
                    new LinkedTitle.Link(
                            texts.get("node.help"), () -> chosen.node().set(Optional.of(node.id()))));
        }
        card.slot()
                .ifPresent(slot -> linkTargets.put(
                        texts.get("slot", Integer.toString(slot)),
                        new LinkedTitle.Link(
                                texts.get("slot.help"), () -> chosen.slot().set(slot))));
        return linkTargets;
    }

    /** A finding's title, in which the names of nodes and slots are links. */
    static final class LinkedTitle extends TextFlow {
        private final Map<String, Link> others;

        /** @param help the link's tooltip */
        record Link(String help, Runnable go) {}

        /** @param linkTargets the link for each name */
        LinkedTitle(String text, Map<String, Link> linkTargets) {
            others = new LinkedHashMap<>(linkTargets);
            getStyleClass().add("doctor-what");
            // the longest first: one name may be the beginning of another
            String names = linkTargets.keySet().stream()
                    .sorted((one, other) -> other.length() - one.length())
                    .map(Pattern::quote)
                    .collect(Collectors.joining("|"));
            // match whole names only, not a part of a longer name, address or slot range
            Matcher name = Pattern.compile("(?<![\\w.:-])(?:" + names + ")(?!\\w|[:-]\\d)")
                    .matcher(text);
            List<Node> parts = new ArrayList<>();
            int end = 0;
            while (!linkTargets.isEmpty() && name.find()) {
                parts.add(new Text(text.substring(end, name.start())));
                Hyperlink link = new Hyperlink(name.group());
                follow(link, Objects.requireNonNull(linkTargets.get(name.group())));
                others.remove(name.group());
                parts.add(link);
                end = name.end();
            }
            parts.add(new Text(text.substring(end)));
            getChildren().setAll(parts);
        }

        static void follow(ButtonBase link, Link target) {
            link.setMnemonicParsing(false);
            link.setTooltip(new Tooltip(target.help()));
            link.setOnAction(event -> target.go().run());
        }

        /** The links whose names do not occur in the text. */
        Map<String, Link> others() {
            return others;
        }
    }
}
