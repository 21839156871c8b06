package org.clusterarium.views.wizard.newlab;

import java.util.ArrayList;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.property.IntegerProperty;
import javafx.geometry.HPos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.scene.control.SpinnerValueFactory;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.control.DialogForm;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.NumberSpinner;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** The dialog in which a lab is chosen, over the window. Esc closes it, Enter starts the lab. */
public final class NewLabView extends StackPane {
    private static final int MAX_SENTINELS = 21;
    private static final int MIN_MILLIS = 500;
    private static final int MAX_MILLIS = 60_000;
    private static final int HIGHEST_SEED = 9_999;
    private static final int FIELD_COLUMNS = 7;

    private final NewLabViewModel viewModel;
    private final Messages texts;
    private final DialogForm form;
    private final List<Subscription> subscriptions = new ArrayList<>();

    public NewLabView(NewLabViewModel viewModel, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        Dialogs.applyStyle(this, "new-lab");
        Label title = Parts.label(texts.get("title"), "dialog-title");
        Dialogs.announce(this, title);
        Label hint = Parts.paragraph("");
        hint.textProperty()
                .bind(Bindings.createStringBinding(
                        this::hint,
                        viewModel.kind(),
                        viewModel.simulated(),
                        viewModel.hosts(),
                        viewModel.zones(),
                        viewModel.masters(),
                        viewModel.replicas(),
                        viewModel.sentinels(),
                        viewModel.quorum()));
        form = new DialogForm("new-lab", texts::get);
        Node kind = form.choice("kind", NewLab.Kind.values(), viewModel.kind()).getLabelFor();
        addFields();
        HBox buttons = Parts.row(
                "dialog-buttons",
                Parts.gap(),
                form.button("cancel", viewModel::cancel),
                form.button("start", viewModel::start, "accent"));
        VBox box = Dialogs.box(title, form, hint, buttons);
        box.getStyleClass().add("dialog-small");
        getChildren().setAll(box);
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                viewModel.cancel();
            } else if (event.getCode() == KeyCode.ENTER) {
                viewModel.start();
            }
        });
        // otherwise Enter would toggle a focused check box
        Dialogs.onEnter(this, CheckBox.class::isInstance, viewModel::start);
        visibleProperty().bind(viewModel.isOpen());
        subscriptions.add(viewModel.isOpen().subscribe(open -> {
            if (open) {
                kind.requestFocus();
            }
        }));
    }

    private String hint() {
        if (viewModel.nodes() > NewLab.MAX_NODES) {
            return texts.get("hint.tooMany", viewModel.nodes(), NewLab.MAX_NODES);
        } else if (viewModel.hasTooManyZones()) {
            return texts.get("hint.zones", viewModel.hosts().get());
        } else if (viewModel.isQuorumTooHigh()) {
            return texts.get("hint.quorum", viewModel.sentinels().get());
        }
        return texts.get(
                viewModel.simulated().get()
                        ? "hint.simulated"
                        : "hint." + viewModel.kind().get().name());
    }

    private void addFields() {
        number("hosts", viewModel.hosts(), 1, NewLab.MAX_HOSTS);
        number("zones", viewModel.zones(), 0, NewLab.MAX_ZONES);
        Spinner<Integer> masters = number("masters", viewModel.masters(), 1, NewLab.MAX_MASTERS);
        range(masters).minProperty().bind(viewModel.minMasters());
        masters.disableProperty().bind(viewModel.kind().isEqualTo(NewLab.Kind.REPLICATION));
        number("replicas", viewModel.replicas(), 0, NewLab.MAX_REPLICAS);
        Spinner<Integer> sentinels = number("sentinels", viewModel.sentinels(), 0, MAX_SENTINELS);
        range(sentinels).minProperty().bind(viewModel.minSentinels());
        sentinels.disableProperty().bind(viewModel.kind().map(chosen -> chosen != NewLab.Kind.SENTINELS));
        number("quorum", viewModel.quorum(), 1, MAX_SENTINELS).disableProperty().bind(sentinels.disableProperty());
        Spinner<Integer> timeout = spinner(viewModel.timeoutMillis(), MIN_MILLIS, MAX_MILLIS, MIN_MILLIS);
        timeout.disableProperty().bind(masters.disableProperty());
        field("timeout", timeout)
                .textProperty()
                .bind(viewModel
                        .kind()
                        .map(chosen -> texts.get(
                                chosen == NewLab.Kind.SENTINELS ? "field.timeout.sentinels" : "field.timeout")));
        CheckBox simulated = Parts.check("new-lab-simulated", texts.get("simulated"), viewModel.simulated());
        simulated.disableProperty().bind(viewModel.kind().map(chosen -> chosen == NewLab.Kind.SERVERS));
        form.field("simulated", simulated);
        number("seed", viewModel.seed(), 0, HIGHEST_SEED)
                .disableProperty()
                .bind(viewModel.simulated().not());
    }

    private Spinner<Integer> number(String name, IntegerProperty value, int min, int max) {
        Spinner<Integer> spinner = spinner(value, min, max, 1);
        field(name, spinner);
        return spinner;
    }

    /** Adds a spinner with its range shown beside it, because a spinner silently clamps values outside the range. */
    private Label field(String name, Spinner<Integer> spinner) {
        Label label = form.field(name, spinner);
        spinner.getEditor().setPrefColumnCount(FIELD_COLUMNS);
        Label range = Parts.fixedLabel("", "muted", "small");
        range.textProperty()
                .bind(range(spinner)
                        .minProperty()
                        .map(min -> min + "–" + range(spinner).getMax()));
        range.visibleProperty().bind(spinner.disabledProperty().not());
        GridPane.setHalignment(range, HPos.RIGHT);
        form.add(range, 1, GridPane.getRowIndex(spinner));
        return label;
    }

    private static SpinnerValueFactory.IntegerSpinnerValueFactory range(Spinner<Integer> spinner) {
        return (SpinnerValueFactory.IntegerSpinnerValueFactory) spinner.getValueFactory();
    }

    private Spinner<Integer> spinner(IntegerProperty value, int min, int max, int step) {
        NumberSpinner spinner = new NumberSpinner(min, max, value.get(), step);
        subscriptions.add(spinner.bindTo(value));
        return spinner;
    }

    public void dispose() {
        visibleProperty().unbind();
        subscriptions.forEach(Subscription::unsubscribe);
    }
}
