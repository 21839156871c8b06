package org.clusterarium.views.wizard.newlab;

import java.util.ArrayList;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.property.IntegerProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.scene.control.SpinnerValueFactory;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import javafx.util.Subscription;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.NumberSpinner;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** The dialog in which a lab is chosen, over the window. Esc closes it, Enter starts the lab. */
public final class NewLabView extends StackPane {
    private static final int MOST_HOSTS = 20;
    private static final int MOST_MASTERS = 30;
    private static final int MOST_REPLICAS = 5;
    private static final int MOST_SENTINELS = 21;
    private static final int LEAST_MILLIS = 500;
    private static final int MOST_MILLIS = 60_000;
    private static final int HIGHEST_SEED = 9_999;

    private final NewLabViewModel viewModel;
    private final Messages texts;
    private final GridPane form = new GridPane();
    private final ComboBox<NewLab.Kind> kind = new ComboBox<>();
    private final List<Subscription> subscriptions = new ArrayList<>();

    public NewLabView(NewLabViewModel viewModel, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        setId("new-lab");
        getStyleClass().add("dialog-veil");
        Dialogs.dress(this);
        Label title = Parts.label(texts.get("title"), "dialog-title");
        Dialogs.announce(this, title);
        Label hint = Parts.paragraph("");
        hint.textProperty().bind(Bindings.createStringBinding(this::hint, viewModel.kind(), viewModel.simulated()));
        fill();
        VBox box = new VBox(title, form, hint, buttons());
        box.getStyleClass().addAll("dialog-box", "dialog-small");
        box.setMaxHeight(USE_PREF_SIZE);
        getChildren().setAll(box);
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                viewModel.cancel();
            } else if (event.getCode() == KeyCode.ENTER) {
                viewModel.start();
            }
        });
        // a box would be ticked or cleared by it
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ENTER && event.getTarget() instanceof CheckBox) {
                viewModel.start();
                event.consume();
            }
        });
        visibleProperty().bind(viewModel.isOpen());
        subscriptions.add(viewModel.isOpen().subscribe(open -> {
            if (open) {
                kind.requestFocus();
            }
        }));
    }

    private String hint() {
        return texts.get(
                viewModel.simulated().get()
                        ? "hint.simulated"
                        : "hint." + viewModel.kind().get().name());
    }

    private void fill() {
        form.getStyleClass().add("dialog-form");
        kind.setId("new-lab-kind");
        kind.getItems().setAll(NewLab.Kind.values());
        kind.setConverter(new StringConverter<>() {
            @Override
            public String toString(NewLab.Kind value) {
                return value == null ? "" : texts.get("kind." + value.name());
            }

            @Override
            public NewLab.Kind fromString(String text) {
                return viewModel.kind().get();
            }
        });
        kind.valueProperty().bindBidirectional(viewModel.kind());
        add("kind", kind);
        number("hosts", viewModel.hosts(), 1, MOST_HOSTS, 1);
        Spinner<Integer> masters = number("masters", viewModel.masters(), 1, MOST_MASTERS, 1);
        subscriptions.add(viewModel
                .fewestMasters()
                .subscribe(fewest -> ((SpinnerValueFactory.IntegerSpinnerValueFactory) masters.getValueFactory())
                        .setMin(fewest.intValue())));
        number("replicas", viewModel.replicas(), 0, MOST_REPLICAS, 1);
        Spinner<Integer> sentinels = number("sentinels", viewModel.sentinels(), 0, MOST_SENTINELS, 1);
        sentinels.disableProperty().bind(viewModel.kind().map(chosen -> chosen != NewLab.Kind.SENTINELS));
        add("timeout", spinner("timeout", viewModel.timeoutMillis(), LEAST_MILLIS, MOST_MILLIS, LEAST_MILLIS))
                .textProperty()
                .bind(viewModel
                        .kind()
                        .map(chosen -> texts.get(
                                chosen == NewLab.Kind.SENTINELS ? "field.timeout.sentinels" : "field.timeout")));
        CheckBox simulated = new CheckBox(texts.get("simulated"));
        simulated.setId("new-lab-simulated");
        simulated.selectedProperty().bindBidirectional(viewModel.simulated());
        simulated.disableProperty().bind(viewModel.kind().map(chosen -> chosen == NewLab.Kind.SERVERS));
        add("simulated", simulated);
        number("seed", viewModel.seed(), 0, HIGHEST_SEED, 1)
                .disableProperty()
                .bind(viewModel.simulated().not());
    }

    private Spinner<Integer> number(String name, IntegerProperty value, int least, int most, int step) {
        Spinner<Integer> spinner = spinner(name, value, least, most, step);
        add(name, spinner);
        return spinner;
    }

    private Spinner<Integer> spinner(String name, IntegerProperty value, int least, int most, int step) {
        Spinner<Integer> spinner = new NumberSpinner(least, most, value.get(), step);
        spinner.setId("new-lab-" + name);
        subscriptions.add(value.subscribe(number -> spinner.getValueFactory().setValue(number.intValue())));
        subscriptions.add(spinner.valueProperty().subscribe(number -> {
            if (number != null) {
                value.set(number);
            }
        }));
        return spinner;
    }

    private Label add(String name, Node control) {
        Label label = Parts.label(texts.get("field." + name), "dialog-label");
        label.setLabelFor(control);
        label.setMinWidth(USE_PREF_SIZE);
        form.addRow(form.getRowCount(), label, control);
        return label;
    }

    private HBox buttons() {
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        Button cancel = button("cancel", viewModel::cancel);
        Button start = button("start", viewModel::start);
        start.getStyleClass().add("accent");
        HBox row = new HBox(gap, cancel, start);
        row.getStyleClass().add("dialog-buttons");
        return row;
    }

    private Button button(String name, Runnable action) {
        Button button = new Button(texts.get("button." + name));
        button.setId("new-lab-" + name);
        button.setOnAction(event -> action.run());
        return button;
    }

    public void dispose() {
        visibleProperty().unbind();
        subscriptions.forEach(Subscription::unsubscribe);
    }
}
