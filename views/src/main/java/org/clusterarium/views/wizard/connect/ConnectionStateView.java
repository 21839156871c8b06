package org.clusterarium.views.wizard.connect;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.TruncatedList;

/** The connection behind the deployment shown, as text. */
public final class ConnectionStateView extends StackPane {
    private final ConnectionStateViewModel viewModel;
    private final Messages texts;
    private final VBox panel = Parts.column("connection-state");
    private final PageView page;
    private final Subscription subscription;

    public ConnectionStateView(ConnectionStateViewModel viewModel, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        setId("connection-state");
        panel.getStyleClass().add("panel");
        panel.setMaxHeight(USE_PREF_SIZE);
        page = new PageView(panel, texts.locale());
        getChildren().setAll(page);
        Parts.style(this, ConnectView.class, "Connect.css");
        subscription = viewModel.state().subscribe(this::show);
    }

    public void dispose() {
        subscription.unsubscribe();
        viewModel.dispose();
    }

    private void show(ConnectionStateViewModel.State state) {
        panel.getChildren().clear();
        Parts.show(panel, !state.facts().isEmpty());
        page.setHeadline(state.title(), state.facts().isEmpty() ? "" : texts.get("state.howToEdit"));
        brief(state.facts()).forEach(fact -> add(fact, "connection-fact"));
        section("state.staleTitle", state.stale(), "connection-stale");
        section("state.missingTitle", state.missing(), "connection-missing");
        state.grant().ifPresent(rules -> {
            TextField grant = new TextField(rules);
            grant.setEditable(false);
            grant.setId("connection-grant");
            grant.getStyleClass().add("connection-rules");
            Button copy = new Button(texts.get("button.copyRules"));
            copy.setOnAction(event -> Clip.copy(rules));
            panel.getChildren().addAll(grant, copy);
        });
    }

    private void section(String title, List<String> lines, String style) {
        if (!lines.isEmpty()) {
            add(texts.get(title), "section-title");
            brief(lines).forEach(line -> add(line, style));
        }
    }

    private List<String> brief(List<String> lines) {
        return TruncatedList.of(lines, number -> texts.get("state.others", number));
    }

    private void add(String text, String style) {
        Label label = Parts.paragraph(text, style);
        panel.getChildren().add(label);
    }
}
