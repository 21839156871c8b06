package org.clusterarium.views.migration;

import java.util.Locale;
import java.util.stream.Collectors;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.UnusableSideException;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.operation.PaceControl;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.MigrationWords;
import org.clusterarium.views.words.Quantities;
import org.clusterarium.views.words.TroubleWords;
import org.kordamp.ikonli.javafx.FontIcon;

/** The words and controls that all steps of the page share. Controls have the id {@code migration-NAME}. */
final class PageParts {
    final Messages texts;
    final MigrationWords words;
    final Quantities quantities;
    private Subscription updates = Subscription.EMPTY;

    PageParts(Locale language) {
        texts = Messages.of(PageParts.class, "MigrationPage", language);
        words = new MigrationWords(language);
        quantities = new Quantities(language);
    }

    /** Keeps a subscription until the next step is shown. */
    void keep(Subscription subscription) {
        updates = updates.and(subscription);
    }

    void release() {
        updates.unsubscribe();
        updates = Subscription.EMPTY;
    }

    static Label paragraph(String text, String... styles) {
        Label label = Parts.paragraph(text, styles);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }

    static <N extends Node> N named(String name, N node) {
        node.setId("migration-" + name);
        return node;
    }

    static Label headline(String text) {
        return named("state", paragraph(text, "page-answer"));
    }

    /** A part of a row that is as wide as the others. */
    static VBox share(VBox panel) {
        panel.getStyleClass().add("migration-half");
        HBox.setHgrow(panel, Priority.ALWAYS);
        return panel;
    }

    /** A row of controls that wraps when the text is large. */
    static FlowPane row(Node... parts) {
        FlowPane row = new FlowPane(parts);
        row.getStyleClass().add("migration-row");
        return row;
    }

    VBox panel(String title, Node... parts) {
        VBox panel = Parts.column("panel", paragraph(texts.get(title), "panel-title"));
        panel.getChildren().addAll(parts);
        return panel;
    }

    Button button(String name, Runnable action, String... styles) {
        Button button = Parts.shrinkingButton("migration-" + name, texts.get("button." + name), action, styles);
        button.setMnemonicParsing(false);
        return button;
    }

    static CheckBox check(String name, String text) {
        CheckBox box = Parts.wrapped(named(name, new CheckBox(text)));
        box.setMnemonicParsing(false);
        return box;
    }

    static Label withIcon(String text, Tone tone) {
        FontIcon sign = new FontIcon(
                switch (tone) {
                    case DANGER -> "mdi2c-close-octagon-outline";
                    case WARN -> "mdi2a-alert-outline";
                    case OK -> "mdi2c-check-circle-outline";
                    case INFO, MUTED -> "mdi2i-information-outline";
                });
        Pill.setTone(sign, tone);
        Label label = paragraph(text, "migration-notice");
        label.setGraphic(sign);
        return label;
    }

    Label notice(Notice notice) {
        return withIcon(
                words.of(notice),
                switch (notice.kind().level()) {
                    case NOTE ->
                        notice.kind().meansUnverified() || notice.kind() == Notice.Kind.WRITES_REFUSED
                                ? Tone.WARN
                                : Tone.INFO;
                    case WAIT, RISK -> Tone.WARN;
                    case REFUSAL -> Tone.DANGER;
                });
    }

    Node pace(ObjectProperty<OperationPace> pace) {
        PaceControl control = new PaceControl(texts.locale());
        control.setOnChange(pace::set);
        control.show(pace.get());
        return control;
    }

    /** What went wrong, and what helps. */
    String problem(Throwable failure) {
        return switch (failure) {
            case MigrationException known -> words.of(known.notice());
            case UnusableSideException side
            when !side.masters().isEmpty() -> texts.get("problem.masters", side.connection());
            case UnusableSideException side -> texts.get("problem.side", side.connection(), why(side));
            default -> words.of(Notice.of(Notice.Kind.FAILED, Failures.message(failure)));
        };
    }

    private String why(UnusableSideException side) {
        if (side.troubles().stream().anyMatch(trouble -> trouble.kind() == TroubleKind.PASSWORD_NEEDED)) {
            return texts.get("problem.password");
        }
        return side.troubles().isEmpty()
                ? Failures.message(side)
                : side.troubles().stream()
                        .map(new TroubleWords(texts.locale())::full)
                        .collect(Collectors.joining("\n"));
    }
}
