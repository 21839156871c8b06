package org.clusterarium.views.wizard.connect;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Panel;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.page.Fields;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.TruncatedList;
import org.kordamp.ikonli.javafx.FontIcon;

/** The connection behind the deployment shown: a card for each kind of problem, then the settings. */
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
        if (!state.stale().isEmpty()) {
            card("state.staleTitle", lines(state.stale(), "mdi2a-alert-octagon", Tone.DANGER));
        }
        if (!state.missing().isEmpty()) {
            VBox missing = lines(state.missing(), "mdi2a-alert", Tone.WARN);
            state.grant().map(this::grant).ifPresent(missing.getChildren()::add);
            card("state.missingTitle", missing);
        }
        Fields facts = new Fields();
        state.facts().forEach(facts::add);
        card("state.settingsTitle", facts);
        if (!state.routes().isEmpty()) {
            VBox routes = Parts.column("connection-lines");
            brief(state.routes().entrySet().stream()
                            .map(route -> texts.get("state.route", route.getKey(), route.getValue()))
                            .toList())
                    .forEach(line -> routes.getChildren().add(Parts.paragraph(line)));
            card("field.map", routes);
        }
    }

    private void card(String title, Node content) {
        Panel card = new Panel(texts.get(title), content);
        card.getStyleClass().add("connection-card");
        panel.getChildren().add(card);
    }

    private VBox lines(List<String> lines, String icon, Tone tone) {
        VBox list = Parts.column("connection-lines");
        for (String line : brief(lines)) {
            HBox row = Parts.row("connection-line", new FontIcon(icon), Parts.paragraph(line));
            Pill.setTone(row, tone);
            list.getChildren().add(row);
        }
        return list;
    }

    private HBox grant(String rules) {
        TextField grant = new TextField(rules);
        grant.setEditable(false);
        grant.setId("connection-grant");
        grant.getStyleClass().add("connection-rules");
        HBox.setHgrow(grant, Priority.ALWAYS);
        return Parts.row("connection-line", grant, Parts.button(texts.get("button.copyRules"), () -> Clip.copy(rules)));
    }

    private List<String> brief(List<String> lines) {
        return TruncatedList.of(lines, number -> texts.get("state.others", number));
    }
}
