package org.clusterarium.views.wizard.connect;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.event.EventTarget;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.views.control.DetailsScroll;
import org.clusterarium.views.control.DialogForm;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.FormArea;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The connection dialog, over the window: a form, the result of the connection test, and the buttons. Esc closes it. */
public final class ConnectView extends StackPane {
    private static final int MIN_MAP_ROWS = 2;
    private static final int MAX_MAP_ROWS = 6;
    /** The part of the window's height that a long report keeps beside a long form. */
    private static final double REPORT_SHARE = 0.35;

    private final ConnectViewModel viewModel;
    private final Messages texts;
    private final Supplier<Optional<Path>> chooser;
    private final DialogForm form;
    private final VBox report = Parts.column("dialog-report");
    private final DetailsScroll scroll;
    private final FormArea seeds = new FormArea();
    private final List<Subscription> subscriptions = new ArrayList<>();
    /** The field that gets the focus when the form is there. */
    private Node first = seeds;

    /** @param chooser asks the user for a certificate or key file */
    public ConnectView(ConnectViewModel viewModel, Messages texts, Supplier<Optional<Path>> chooser) {
        this.chooser = chooser;
        this.viewModel = viewModel;
        this.texts = texts;
        form = new DialogForm("connect", texts::get);
        scroll = new DetailsScroll(new VBox(form));
        Dialogs.applyStyle(this, "connect");
        Parts.style(this, ConnectView.class, "Connect.css");
        Label title = Parts.label("", "dialog-title");
        title.textProperty().bind(viewModel.creating().map(creates -> texts.get(creates ? "create.title" : "title")));
        Dialogs.announce(this, title);
        Label hint = Parts.paragraph(texts.get("create.hint"));
        showWhile(viewModel.creating(), hint);
        fillForm();
        VBox.setVgrow(scroll, Priority.ALWAYS);
        getChildren().setAll(Dialogs.box(title, hint, scroll, scrolledReport(), buttons()));
        Dialogs.onEscape(this, viewModel::cancel);
        Dialogs.onEnter(
                this,
                control -> (isOneLine(control) || control == seeds)
                        && !viewModel.busy().get(),
                viewModel::connect);
        visibleProperty().bind(viewModel.open());
        subscriptions.add(viewModel.open().subscribe(open -> {
            if (open) {
                focus(seeds);
            }
        }));
        // set the focus later on the first opening, because the form joins the scene only with the next layout
        subscriptions.add(seeds.sceneProperty().subscribe(scene -> {
            if (scene != null && viewModel.open().get()) {
                Platform.runLater(() -> first.requestFocus());
            }
        }));
        subscriptions.add(viewModel.lines().subscribe(this::showLines));
    }

    /** The report scrolls by itself, because users read it while they correct a field. With TLS and a tunnel, the form is taller than the window. */
    private Node scrolledReport() {
        report.setId("connect-report");
        DetailsScroll scrolled = new DetailsScroll(report);
        scrolled.minHeightProperty()
                .bind(Bindings.min(report.heightProperty(), heightProperty().multiply(REPORT_SHARE)));
        showWhile(viewModel.lines().map(lines -> !lines.isEmpty()), scrolled);
        return scrolled;
    }

    /** Gives the focus to a field at the top of the form. */
    private void focus(Node field) {
        scroll.reveal(form);
        first = field;
        field.requestFocus();
    }

    public void dispose() {
        visibleProperty().unbind();
        subscriptions.forEach(Subscription::unsubscribe);
    }

    private void fillForm() {
        seeds.setPrefRowCount(2);
        seeds.setWrapText(true);
        subscriptions.add(new KubernetesFields(viewModel.kubernetes(), texts, form)::dispose);
        detail(
                viewModel.kubernetes().context().isEmpty(),
                form.text("seeds", seeds, viewModel.form().seeds()));
        subscriptions.add(viewModel
                .creating()
                .subscribe(
                        creates -> seeds.setPromptText(texts.get(creates ? "prompt.seeds.create" : "prompt.seeds"))));
        PasswordField password = new PasswordField();
        form.text("password", password, viewModel.form().password());
        viewModel.setOnPasswordNeeded(() -> focus(password));
        if (!viewModel.keepsSecrets()) {
            Label note = Parts.label(texts.get("noKeychain"), "dialog-note");
            note.setWrapText(true);
            form.addBelow(note);
        }
        form.check("more", viewModel.unfolded());
        fillDetails(viewModel.unfolded());
    }

    private void fillDetails(BooleanProperty more) {
        detail(more, form.text("name", new TextField(), viewModel.form().name()));
        detail(
                more,
                form.choice("label", ConnectionLabel.values(), viewModel.form().label()));
        detail(more, form.text("group", new TextField(), viewModel.form().group()));
        detail(more, form.text("user", new TextField(), viewModel.form().user()));
        detail(
                more,
                form.text("passwordCommand", new TextField(), viewModel.form().passwordCommand()));
        detail(more, form.text("sentinelUser", new TextField(), viewModel.form().sentinelUser()));
        detail(
                more,
                form.text(
                        "sentinelPassword",
                        new PasswordField(),
                        viewModel.form().sentinelPassword()));
        showWhile(more, form.check("tls", viewModel.form().tls()));
        ObservableValue<Boolean> tls = more.and(viewModel.form().tls());
        file(tls, "ca", viewModel.form().caFile());
        file(tls, "certificate", viewModel.form().certificateFile());
        file(tls, "key", viewModel.form().keyFile());
        detail(tls, form.text("serverName", new TextField(), viewModel.form().serverName()));
        detail(
                tls,
                form.choice(
                        "verification",
                        TlsSettings.Verification.values(),
                        viewModel.form().verification()));
        showWhile(more, form.check("ssh", viewModel.form().ssh()));
        ObservableValue<Boolean> ssh = more.and(viewModel.form().ssh());
        detail(ssh, form.text("sshServer", new TextField(), viewModel.form().sshServer()));
        file(ssh, "sshKey", viewModel.form().sshKeyFile());
        file(ssh, "knownHosts", viewModel.form().knownHostsFile());
        detail(
                ssh,
                form.text("sshPassword", new PasswordField(), viewModel.form().sshPassword()));
        detail(
                more.and(viewModel.form().ssh().not()),
                form.text("proxy", new TextField(), viewModel.form().proxy()));
        lines(more, "map", viewModel.form().addressMap());
        lines(more, "zones", viewModel.form().zones());
        lines(more, "machines", viewModel.form().machines());
        detail(more, form.text("history", new TextField(), viewModel.form().history()));
        showWhile(more, form.check("save", viewModel.save()));
    }

    private HBox buttons() {
        Button test = form.button("test", viewModel::test);
        Button cancel = form.button("cancel", viewModel::cancel);
        Button connect = form.button("connect", viewModel::connect, "accent");
        connect.textProperty()
                .bind(viewModel.creating().map(creates -> texts.get(creates ? "button.next" : "button.connect")));
        Button create = form.button("create", viewModel::create);
        create.disableProperty().bind(viewModel.busy());
        showWhile(viewModel.foundEmptyServers().and(viewModel.creating().not()), create);
        connect.disableProperty().bind(viewModel.busy());
        ProgressIndicator progress = Dialogs.progress(texts.get("button.test"));
        progress.visibleProperty().bind(viewModel.busy());
        return Parts.row("dialog-buttons", test, progress, Parts.gap(), cancel, create, connect);
    }

    private static boolean isOneLine(EventTarget control) {
        return control instanceof TextField field && !(field.getParent() instanceof ComboBox)
                || control instanceof CheckBox;
    }

    private void showLines(List<ConnectViewModel.Line> lines) {
        report.getChildren().setAll(lines.stream().map(ConnectView::line).toList());
    }

    private static Node line(ConnectViewModel.Line line) {
        FontIcon icon = new FontIcon(line.good() ? "mdi2c-check-circle-outline" : "mdi2a-alert-circle-outline");
        icon.getStyleClass().add(line.good() ? "dialog-good" : "dialog-bad");
        Label text = new Label(line.text());
        text.setWrapText(true);

        text.setMinHeight(USE_PREF_SIZE);
        Node[] stages = line.stages().stream().map(ConnectView::stage).toArray(Node[]::new);
        VBox lines = new VBox(text, Parts.row("connect-stages", stages));
        HBox.setHgrow(lines, Priority.ALWAYS);
        return Parts.row("dialog-line", icon, lines);
    }

    private static Node stage(ConnectViewModel.StageMark stage) {
        Label mark = Parts.fixedLabel(stage.name(), "connect-stage");
        mark.getStyleClass().add(stage.outcome().name().toLowerCase(Locale.ROOT));
        mark.setGraphic(new FontIcon(
                switch (stage.outcome()) {
                    case PASSED -> "mdi2c-check";
                    case FAILED -> "mdi2c-close";
                    case UNKNOWN -> "mdi2m-minus";
                }));
        mark.setAccessibleText(stage.description());
        return mark;
    }

    private void file(ObservableValue<Boolean> section, String name, StringProperty path) {
        form.file(name, path, chooser).forEach(part -> showWhile(section, part));
    }

    /** Shows a field only while its section is switched on. */
    private void lines(ObservableValue<Boolean> section, String name, StringProperty value) {
        FormArea area = new FormArea();
        // the hint wraps, but each typed line stays one row
        area.wrapTextProperty().bind(value.isEmpty());
        area.prefRowCountProperty()
                .bind(value.map(text -> Math.clamp(text.lines().count(), MIN_MAP_ROWS, MAX_MAP_ROWS)));
        detail(section, form.text(name, area, value));
    }

    private static void detail(ObservableValue<Boolean> section, Label field) {
        showWhile(section, field, field.getLabelFor());
    }

    static void showWhile(ObservableValue<Boolean> condition, Node... parts) {
        for (Node part : parts) {
            part.visibleProperty().bind(condition);
            part.managedProperty().bind(condition);
        }
    }
}
