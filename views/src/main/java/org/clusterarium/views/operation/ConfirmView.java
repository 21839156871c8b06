package org.clusterarium.views.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.PlanWords;

/** The confirmation dialog before a risky operation; it names the plan and the deployment. Esc cancels it. */
public final class ConfirmView extends StackPane {
    private final OperationsViewModel model;
    private final Messages texts;
    private final Label title = Parts.paragraph("", "operation-dialog-title");
    private final Label what = Parts.paragraph("");
    private final VBox reasons = new VBox();
    private final Label question = Parts.paragraph("");
    private final MomentViewModel moment;
    private final TextField name = new TextField();
    private final Button cancel;
    private final Button confirm;
    private final Subscription subscription;

    public ConfirmView(OperationsViewModel model, MomentViewModel moment, Messages texts) {
        this.moment = moment;
        this.model = model;
        this.texts = texts;
        setId("operation-confirm");
        getStyleClass().add("operation-veil");
        Parts.style(this, ConfirmView.class, "Operation.css");
        Dialogs.announce(this, title);
        question.setLabelFor(name);
        name.setId("operation-confirm-name");
        name.textProperty().bindBidirectional(model.typed());
        cancel = Parts.shrinkingButton("operation-confirm-cancel", texts.get("confirm.cancel"), model::decline);
        confirm = Parts.shrinkingButton("operation-confirm-go", texts.get("confirm.go"), model::confirm, "danger");
        HBox buttons = Parts.row("operation-dialog-buttons", cancel, confirm);
        getChildren().setAll(Parts.column("operation-dialog", title, what, reasons, question, name, buttons));
        Dialogs.onEscape(this, model::decline);
        Dialogs.onEnter(this, name::equals, model::confirm);
        subscription = Subscription.combine(
                model.confirmation().subscribe(this::show),
                model.typed().subscribe(text -> confirm.setDisable(!model.canConfirm())));
    }

    /** Focuses the name field, or else Cancel: a key that is held down must not confirm. */
    public void takeFocus() {
        (name.isVisible() ? name : cancel).requestFocus();
    }

    public void dispose() {
        subscription.unsubscribe();
        name.textProperty().unbindBidirectional(model.typed());
    }

    private void show(Optional<Confirmation> asking) {
        setVisible(asking.isPresent());
        asking.ifPresent(wanted -> {
            describe(wanted);
            List<Node> why = new ArrayList<>();
            if (wanted.production()) {
                why.add(reason(texts.get("confirm.production", wanted.deployment())));
            }
            if (!wanted.dangers().isEmpty()) {
                String first = new PlanWords(texts.locale(), names(wanted.plan()))
                        .risk(wanted.dangers().getFirst());
                why.add(reason(texts.get("confirm.dangerous", wanted.dangers().size(), first)));
            }
            reasons.getChildren().setAll(why);
            question.setText(texts.get("confirm.question", wanted.deployment()));
            Parts.show(question, wanted.needsName());
            Parts.show(name, wanted.needsName());
            confirm.setDisable(!model.canConfirm());
            takeFocus();
        });
    }

    private void describe(Confirmation wanted) {
        Plan plan = wanted.plan();
        OperationWords words = new OperationWords(texts, names(plan));
        title.setText(texts.get("confirm.title." + wanted.verb(), words.kind(plan), wanted.deployment()));
        // name the steps only for Apply: for an unfinished operation they do not tell what remains to do
        Parts.showText(what, wanted.verb() == Confirmation.Verb.APPLY ? String.join("\n", words.gist(plan)) : "");
    }

    private NodeNames names(Plan plan) {
        return NodeNames.of(moment.snapshot().get()).after(plan);
    }

    private static Label reason(String text) {
        return Parts.paragraph(text, "operation-dialog-reason");
    }
}
