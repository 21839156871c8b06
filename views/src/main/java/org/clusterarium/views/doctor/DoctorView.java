package org.clusterarium.views.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.ReasonWords;
import org.clusterarium.views.words.TruncatedList;
import org.kordamp.ikonli.javafx.FontIcon;

/** The doctor page: a card for each finding, and the areas that have problems or were not examined. */
public final class DoctorView extends VBox {
    /** An operation can have a thousand slots open at once; drawing a card for each would freeze the window for seconds. */
    private static final int MAX_CARDS = 50;

    private final DoctorViewModel viewModel;
    private final Messages texts;
    private final CardView.Actions cardActions;
    private final Label title = Parts.paragraph("", "muted", "small");
    private final Button examine;
    private final HBox head;
    private final ProgressBar progress = new ProgressBar(ProgressBar.INDETERMINATE_PROGRESS);
    private final Label failure = Parts.paragraph("", "obstacle");
    private final VBox content = Parts.column("doctor-list");
    private final Label operating;
    private final Subscription updates;

    private List<Node> parts = List.of();
    private Optional<Node> inset = Optional.empty();
    private Optional<DoctorReport> shown = Optional.empty();

    /** Whether new cards wait for the end of a click. A button that is replaced while it is pressed would lose the click. */
    private boolean isHeldBack;

    public DoctorView(DoctorViewModel viewModel, SelectionViewModel selection, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        cardActions = new CardView.Actions(
                selection,
                viewModel.canPlan() ? Optional.of(viewModel::planFix) : Optional.empty(),
                viewModel::open,
                viewModel::accept);
        setId("doctor");
        getStyleClass().add("doctor");
        Parts.style(this, DoctorView.class, "Doctor.css");
        examine = Parts.button(
                "doctor-examine", texts.get("examine"), new FontIcon("mdi2r-refresh"), this::examine, "compact");
        examine.setTooltip(new Tooltip(texts.get("examine.help")));

        title.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(title, Priority.ALWAYS);
        head = Parts.row("doctor-head", title, examine);
        progress.setMaxWidth(Double.MAX_VALUE);
        progress.setAccessibleText(texts.get("examining"));
        failure.setId("doctor-failure");
        operating = Parts.paragraph(texts.get("operating"), "muted", "small");
        getChildren().setAll(head, progress, failure, content, operating);
        updates = viewModel.state().subscribe(this::show);
    }

    public void dispose() {
        updates.unsubscribe();
    }

    /** Called once per frame while the page is shown. */
    public void pulse() {
        viewModel.pulse();
        if (isHeldBack && !content.isPressed()) {
            show(viewModel.state().get());
        }
    }

    /** Starts an examination unless one is running. The button is not disabled meanwhile, because it would lose the focus. */
    private void examine() {
        if (!viewModel.state().get().isExamining()) {
            viewModel.examine();
        }
    }

    private void show(DoctorViewModel.State state) {
        // background examinations must not shift the text that the user is reading
        Parts.show(progress, state.isExamining() && state.report().isEmpty());
        Parts.show(operating, state.isOperating());
        // a story or an operation leaves little room in the column, so the findings come first
        boolean hasError = state.report().stream()
                .flatMap(report -> report.cards().stream())
                .anyMatch(card -> DoctorReport.Condition.of(card.severity()).tone == Tone.DANGER);
        if (state.isOperating() || hasError) {
            head.toFront();
        } else {
            head.toBack();
        }
        title.setText(
                state.report().map(DoctorReport::title).orElse(state.isExamining() ? texts.get("examining") : ""));
        failure.setText(state.failure()
                .map(reason -> texts.get("failed", new ReasonWords(texts.locale(), NodeId::shortForm).of(reason))
                        + (state.report()
                                        .filter(report -> !report.cards().isEmpty())
                                        .isPresent()
                                ? "\n" + texts.get("failed.stale")
                                : ""))
                .orElse(""));
        Parts.show(failure, state.failure().isPresent());
        boolean nothing = state.report().isEmpty()
                && !state.isExamining()
                && state.failure().isEmpty();
        isHeldBack = content.isPressed();
        if (nothing) {
            arrange(List.of(Parts.paragraph(texts.get("empty"))));
            shown = Optional.empty();
        } else if (!state.report().map(DoctorView::withoutTitle).equals(shown)
                && !isHeldBack
                && !isUserTypingRiskReason()) {
            shown = state.report().map(DoctorView::withoutTitle);
            arrange(state.report().map(this::parts).orElse(List.of()));
        }
    }

    /** Shows something else right below the worst finding, so that many findings do not push it out of sight. */
    public void setInset(Optional<Node> other) {
        inset = other;
        arrange(parts);
    }

    private void arrange(List<Node> own) {
        parts = own;
        List<Node> all = new ArrayList<>(own);
        inset.ifPresent(other -> all.add(Math.min(1, all.size()), other));
        content.getChildren().setAll(all);
    }

    private boolean isUserTypingRiskReason() {
        return content.lookupAll(".doctor-risk").stream()
                .anyMatch(form -> form instanceof RiskForm risk && risk.isOpen() && risk.isFocusWithin());
    }

    private static DoctorReport withoutTitle(DoctorReport report) {
        return report.withTitle("");
    }

    private List<Node> parts(DoctorReport report) {
        List<Node> parts = new ArrayList<>();
        if (report.cards().isEmpty() && viewModel.state().get().failure().isEmpty()) {
            parts.add(muted(texts.get("healthy.help")));
        }
        report.cards().stream().limit(MAX_CARDS).forEach(card -> parts.add(new CardView(card, texts, cardActions)));
        if (report.cards().size() > MAX_CARDS) {
            parts.add(muted(texts.get("more", report.cards().size() - MAX_CARDS)));
        }
        if (!report.accepted().isEmpty()) {
            parts.add(heading("accepted.title"));
            report.accepted().forEach(risk -> parts.add(accepted(risk)));
        }
        section(parts, "silent", report.silent());
        section(parts, "left.title", report.left());
        parts.add(new AreasView(report.areas().stream()
                .filter(area -> area.condition().tone != Tone.OK)
                .toList()));
        return parts;
    }

    private void section(List<Node> parts, String key, List<String> lines) {
        if (!lines.isEmpty()) {
            parts.add(heading(key));
            TruncatedList.of(lines, number -> texts.get("others", number)).forEach(line -> parts.add(muted(line)));
        }
    }

    private Label heading(String key) {
        return Parts.label(texts.get(key), "section-title");
    }

    private Node accepted(DoctorReport.Accepted risk) {
        Button undo =
                Parts.button(texts.get("accepted.undo"), () -> viewModel.revoke(risk.kind()), "compact", "doctor-undo");
        VBox words = new VBox(Parts.paragraph(risk.what()));
        if (!risk.reason().isEmpty()) {
            words.getChildren().add(muted(texts.get("accepted.reason", risk.reason())));
        }
        HBox.setHgrow(words, Priority.ALWAYS);
        return Parts.row("doctor-head", words, undo);
    }

    private static Label muted(String text) {
        return Parts.paragraph(text, "muted", "small");
    }

    /** Lists the areas that have problems or were not examined. The headline already says that the rest is fine. */
    private static final class AreasView extends GridPane {
        AreasView(List<DoctorReport.AreaLine> areas) {
            setId("doctor-areas");
            getStyleClass().add("doctor-areas");
            Parts.namesAndValues(this);
            for (DoctorReport.AreaLine line : areas) {
                FontIcon icon = new FontIcon(line.condition().icon);
                Pill.setTone(icon, line.condition().tone);
                Label text = Parts.paragraph(line.name() + ": " + line.text(), "small");
                GridPane.setValignment(icon, VPos.TOP);
                addRow(getRowCount(), icon, text);
            }
        }
    }
}
