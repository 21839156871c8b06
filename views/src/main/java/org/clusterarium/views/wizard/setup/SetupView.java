package org.clusterarium.views.wizard.setup;

import javafx.beans.property.IntegerProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.StackPane;
import org.clusterarium.model.setup.Setup;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.control.DialogForm;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.NumberSpinner;
import org.clusterarium.views.control.Parts;

/** The dialog that sets up servers, over the window. Enter writes the files, Esc closes it. */
public final class SetupView extends StackPane {
    private final SetupViewModel viewModel;
    private final DialogForm form;
    private final TextField hosts = new TextField();

    public SetupView(SetupViewModel viewModel) {
        this.viewModel = viewModel;
        Dialogs.applyStyle(this, "setup");
        Label title = Parts.label(viewModel.texts.get("title"), "dialog-title");
        form = new DialogForm("setup", viewModel.texts::get);
        form.text("hosts", hosts, viewModel.hosts);
        form.text("server", new TextField(), viewModel.server);
        form.choice(
                "kind",
                new NewLab.Kind[] {NewLab.Kind.CLUSTER, NewLab.Kind.SENTINELS, NewLab.Kind.REPLICATION},
                viewModel.kind);
        number("masters", viewModel.masters, 1, NewLab.MAX_MASTERS)
                .disableProperty()
                .bind(viewModel.kind.isEqualTo(NewLab.Kind.REPLICATION));
        number("replicas", viewModel.replicas, 0, NewLab.MAX_REPLICAS);
        number("sentinels", viewModel.sentinels, 0, NewLab.MAX_SENTINELS)
                .disableProperty()
                .bind(viewModel.kind.isNotEqualTo(NewLab.Kind.SENTINELS));
        form.text("port", new TextField(), viewModel.port);
        form.text("memory", new TextField(), viewModel.memory);
        form.choice("runner", Setup.Runner.values(), viewModel.runner);
        form.text("folder", new TextField(), viewModel.folder);
        form.managedProperty().bind(form.visibleProperty());
        form.visibleProperty().bind(viewModel.busy.not());
        Label status = Parts.paragraph("");
        status.setId("setup-status");
        status.textProperty().bind(viewModel.status);
        Button close = form.button("cancel", viewModel::close);
        Button write = form.button("write", viewModel::write, "accent");
        write.disableProperty().bind(viewModel.busy);
        viewModel.busy.subscribe((before, isBusy) -> (isBusy ? this : hosts).requestFocus());
        getChildren()
                .setAll(Dialogs.box(
                        title,
                        Parts.paragraph(viewModel.texts.get("hint")),
                        form,
                        status,
                        Parts.row("dialog-buttons", Parts.gap(), close, write)));
        Dialogs.announce(this, title);
        Dialogs.onEscape(this, viewModel::close);
        Dialogs.onEnter(this, TextField.class::isInstance, viewModel::write);
        visibleProperty().bind(viewModel.open);
    }

    public void takeFocus() {
        hosts.requestFocus();
    }

    public void dispose() {
        viewModel.close();
    }

    private Node number(String name, IntegerProperty value, int min, int max) {
        NumberSpinner spinner = new NumberSpinner(min, max, value.get(), 1);
        spinner.bindTo(value);
        form.field(name, spinner);
        return spinner;
    }
}
