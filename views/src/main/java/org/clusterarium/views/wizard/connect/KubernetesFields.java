package org.clusterarium.views.wizard.connect;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.kubernetes.Kubeconfig;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.DialogForm;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** The rows of the connection dialog for Kubernetes: context, namespace, and a button for each deployment. */
final class KubernetesFields {
    private final KubernetesViewModel model;
    private final Messages texts;
    private final ComboBox<String> contexts = new ComboBox<>();
    private final ComboBox<String> namespaces = new ComboBox<>();
    private final VBox workloads = Parts.column("connect-workloads");
    private final VBox consent = Parts.column("connect-workloads");
    private final Subscription updates;

    /** A drop-down reports changes of its items as choices. */
    private boolean isFilling;

    KubernetesFields(KubernetesViewModel model, Messages texts, DialogForm form) {
        this.model = model;
        this.texts = texts;
        contexts.setConverter(Parts.names(name -> name.isEmpty() ? texts.get("kube.noContext") : name));
        namespaces.setEditable(true);
        ObservableValue<Boolean> isChosen = model.context().isNotEmpty();
        add(
                form,
                "context",
                contexts,
                model.context().isNotEmpty().or(model.contexts().isNotEqualTo(List.of())),
                model::chooseContext);
        add(form, "namespace", namespaces, isChosen, model::chooseNamespace);
        Label status = Parts.paragraph("", "dialog-note");
        status.setId("connect-kube-status");
        List.of(status, workloads, consent).forEach(form::addBelow);
        updates = Subscription.combine(
                Changes.follow(this::fillContexts, model.contexts(), model.context()),
                Changes.follow(
                        () -> fill(
                                namespaces,
                                model.namespaces().get(),
                                model.namespace().get()),
                        model.namespaces(),
                        model.namespace()),
                model.status().subscribe(text -> Parts.showText(status, text)),
                model.workloads().subscribe(this::showWorkloads),
                model.asking().subscribe(this::ask));
    }

    void dispose() {
        updates.unsubscribe();
    }

    private void add(
            DialogForm form,
            String name,
            ComboBox<String> box,
            ObservableValue<Boolean> isShown,
            Consumer<String> choose) {
        box.setMinWidth(0);
        box.setMaxWidth(Double.MAX_VALUE);
        box.setOnAction(_ -> {
            if (!isFilling && box.getValue() != null) {
                choose.accept(box.getValue());
            }
        });
        ConnectView.showWhile(isShown, form.field(name, box), box);
    }

    private void fillContexts() {
        Stream<String> names = model.contexts().get().stream()
                .sorted(Comparator.comparing(context -> !context.isCurrent()))
                .map(Kubeconfig.Context::name);
        fill(
                contexts,
                Stream.concat(Stream.of(""), names).toList(),
                model.context().get());
    }

    private void fill(ComboBox<String> box, List<String> items, String chosen) {
        isFilling = true;
        if (!items.equals(box.getItems())) {
            box.getItems().setAll(items);
        }
        box.setValue(chosen);
        isFilling = false;
    }

    private void showWorkloads(List<Workload> found) {
        workloads.getChildren().setAll(found.stream().map(this::button).toList());
        Parts.show(workloads, !found.isEmpty());
    }

    private Node button(Workload workload) {
        String text = texts.get(
                "kube.workload",
                workload.name(),
                workload.servers().size(),
                workload.sentinels().size());
        Button button = Parts.shrinkingButton(
                "connect-workload-" + workload.name(), text, () -> model.choose(workload), "connect-workload");
        button.setMnemonicParsing(false);
        button.setMaxWidth(Double.MAX_VALUE);
        return button;
    }

    /** The question takes the place of the list, which may be longer than the dialog. */
    private void ask(Optional<Workload> asked) {
        Parts.show(consent, asked.isPresent());
        Parts.show(workloads, asked.isEmpty() && !workloads.getChildren().isEmpty());
        asked.ifPresent(workload -> {
            List<String> secrets = workload.secretNames();
            Button refuse =
                    Parts.shrinkingButton("connect-secret-no", texts.get("kube.secret.no"), () -> model.answer(false));
            consent.getChildren()
                    .setAll(
                            Parts.paragraph(texts.get(
                                    "kube.secret", workload.name(), String.join(", ", secrets), secrets.size())),
                            Parts.flow(
                                    Parts.shrinkingButton(
                                            "connect-secret-yes",
                                            texts.get("kube.secret.yes"),
                                            () -> model.answer(true),
                                            "accent"),
                                    refuse,
                                    Parts.shrinkingButton(
                                            "connect-secret-back",
                                            texts.get("kube.secret.back"),
                                            () -> model.chooseNamespace(
                                                    model.namespace().get()))));
            refuse.requestFocus();
        });
    }
}
