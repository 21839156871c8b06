package org.clusterarium.views.investigate;

import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import javafx.scene.Node;
import javafx.scene.control.Button;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.investigate.ClosedConnections;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;

/** The clients of all nodes; in operate mode their connections can be closed. */
public final class ClientsSubject implements Subject {
    private final Reporter reporter;
    private final Messages texts;
    private final MomentViewModel moment;
    private final BiConsumer<Boolean, String> onResult;

    /** @param onResult called from any thread with the result: whether it succeeded, and a message */
    public ClientsSubject(
            Locale language,
            UnaryOperator<String> names,
            MomentViewModel moment,
            BiConsumer<Boolean, String> onResult) {
        reporter = new Reporter(language, names);
        texts = Messages.of(InvestigationView.class, "Investigate", language);
        this.moment = moment;
        this.onResult = onResult;
    }

    @Override
    public Report query(Investigator nodes) {
        return reporter.clients(nodes, false);
    }

    @Override
    public List<Node> rowControls(Row row) {
        String address = row.text("address");
        Button close = new Button(texts.get("close", address));
        close.setId("client-close");
        close.setWrapText(true);
        Hint.explain(close, texts.get("close.help"));
        close.setOnAction(event -> {
            if (moment.mode() == ConnectionMode.OBSERVE) {
                onResult.accept(false, texts.get("close.observing"));
            } else if (close.isDefaultButton()) {
                close.setDisable(true);
                close(address);
            } else {
                // the first click only asks for confirmation, because closing can affect many clients; "default button"
                // marks that state
                close.setDefaultButton(true);
                close.setText(texts.get("close.sure", address, moment.labelledName()));
            }
        });
        return List.of(close);
    }

    private void close(String address) {
        moment.inspection()
                .ifPresent(port -> port.investigate(
                                nodes -> nodes.close(nodes.clients(false).matching(address)))
                        .whenComplete((done, failure) -> onResult.accept(
                                failure == null && done.closed() > 0,
                                failure == null
                                        ? outcome(address, done)
                                        : texts.get("close.failed", Failures.message(failure)))));
    }

    private String outcome(String address, ClosedConnections done) {
        return done.refusals().values().stream()
                .findFirst()
                .map(reason -> texts.get("close.failed", reason))
                .orElseGet(() -> texts.get("close.done", done.closed(), address));
    }
}
