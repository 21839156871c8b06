package org.clusterarium.views.shell;

import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;
import javafx.util.Subscription;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.PastFindings;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.views.chaos.MomentView;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.doctor.HealthMark;
import org.clusterarium.views.doctor.HealthViewModel;
import org.clusterarium.views.doctor.HealthWords;
import org.clusterarium.views.fleet.FleetViewModel;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Typeface;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.kordamp.ikonli.javafx.FontIcon;

/** The deployment's health at a glance: icon, state name and colour, and the reason in one sentence. The state's menu announces maintenance work. */
final class HealthBannerView extends HBox {
    private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
    private static final PseudoClass VERY_LONG = PseudoClass.getPseudoClass("very-long");
    /** The sizes of {@code .page-answer} in the style sheet. */
    private static final double ANSWER_EM = 1.85;

    private static final double LONG_ANSWER_EM = 1.35;

    private static final List<Long> MAINTENANCE_MINUTES = List.of(15L, 60L, 240L);

    private final WindowViewModel window;
    private final HealthViewModel health;
    private final MomentViewModel moment;
    private final Messages messages;
    private final HealthWords words;
    private final MenuButton state = new MenuButton();
    private final StackPane sign = new StackPane();
    private final Label answer = Parts.label("", "page-answer");
    private final MomentView next;
    private final ObservableValue<String> lead;
    private final FleetViewModel fleet;
    private final Subscription updates;
    private final HBox line = Parts.row("answer-line", state, answer);

    /** @param next the view that shows what is happening now, and what the deployment is waiting for */
    HealthBannerView(WindowViewModel window, MomentView next, Messages messages) {
        this.window = window;
        health = window.health();
        moment = window.moment();
        fleet = window.fleet();
        this.next = next;
        lead = next.lead();
        lead.subscribe(() -> show(health.verdict().get()));
        this.messages = messages;
        words = new HealthWords(messages.locale(), ZoneId.systemDefault());
        getStyleClass().add("answer");
        sign.getStyleClass().add("answer-sign");
        state.setId("health-state");
        state.getStyleClass().add("health-state");
        state.setMinWidth(USE_PREF_SIZE);
        state.setOnShowing(event -> fillMaintenanceMenu());
        // add a placeholder, because a menu without items does not open
        state.getItems().setAll(new MenuItem());
        answer.setId("health-reason");
        answer.setWrapText(true);
        line.widthProperty().subscribe(this::fit);
        state.widthProperty().subscribe(this::fit);
        VBox words = new VBox(line, next);
        words.setMinWidth(0);
        words.setPrefWidth(0);
        HBox.setHgrow(words, Priority.ALWAYS);
        getChildren().setAll(sign, words);
        updates = health.verdict()
                .subscribe(this::show)
                .and(fleet.rows().subscribe(() -> show(health.verdict().get())));
    }

    void dispose() {
        updates.unsubscribe();
    }

    private void show(Optional<HealthVerdict> verdict) {
        setVisible(verdict.isPresent());
        if (hidesOutage(verdict)) {
            next.setVisible(false);
            show(HealthState.OUTAGE, messages.get("health.outageNow"), messages.get("health.outageNow.reason"));
            return;
        }
        // hide the line about current events if no node replies, because it would be a guess
        next.setVisible(!lead.getValue().isEmpty()
                || !health.isSilent()
                        && verdict.filter(HealthBannerView::isRefusing).isEmpty());
        verdict.ifPresent(known -> {
            HealthState now = known.health().state();
            boolean hasLostKeys = known.health().hasLostKeys();

            String since = moment.deployment()
                    .get()
                    .filter(shown -> moment.live().get() && shown.remote().isPresent())
                    // omit "since" while servers are silent, because that sentence has its own time
                    .filter(any -> known.silentSince().orElse(0) == 0)
                    .map(shown -> fleet.since(shown, now, health.recoveredMicros(), messages.locale()))
                    .orElse("");
            String name = hasLostKeys ? words.name(known.health()) : (words.name(now) + " " + since).strip();
            String reason = words.reason(
                    known,
                    NodeNames.of(moment.snapshot().get()),
                    moment.deployment().get().filter(shown -> moment.live().get()));
            String sentence = Stream.of(lead.getValue(), reason)
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElseGet(() -> meaning(now));
            show(hasLostKeys ? HealthState.OUTAGE : now, name, sentence);
        });
    }

    private void show(HealthState look, String name, String sentence) {
        HealthMark mark = HealthMark.of(look);
        FontIcon icon = mark.icon();
        Pill.setTone(icon, mark.tone());
        sign.getChildren().setAll(icon);
        state.setText(name);
        Pill.setTone(state, mark.tone());
        answer.setText(sentence);
        next.setAbove(sentence);
        Hint.explain(answer, sentence);
        fit();
        Hint.explain(state, messages.get("health.help"));
        state.setAccessibleText(name + ": " + sentence);
    }

    /** Whether the picture shows a past without an outage, while the real servers have one. */
    private boolean hidesOutage(Optional<HealthVerdict> verdict) {
        Optional<HealthState> outage = Optional.of(HealthState.OUTAGE);
        return !verdict.map(known -> known.health().state()).equals(outage)
                && fleet.presentBehind(moment).equals(outage);
    }

    /** Whether the outage is only that reachable masters refuse commands or hide keys. The sentence about the nodes would then claim that all slots are served. */
    private static boolean isRefusing(HealthVerdict verdict) {
        return verdict.health().state() == HealthState.OUTAGE
                && verdict.health().findings().stream()
                        .filter(finding -> finding.state() == HealthState.OUTAGE)
                        .allMatch(finding -> finding.area() == Area.SERVICE || PastFindings.needsSurvey(finding));
    }

    /** Fits the sentence into its line: first with a smaller font, then on two lines of the same total height. */
    private void fit() {
        answer.pseudoClassStateChanged(LONG, !fits(ANSWER_EM));
        answer.pseudoClassStateChanged(VERY_LONG, !fits(LONG_ANSWER_EM));
        // apply the font now: JavaFX styles before it lays out, so one frame would show the sentence cut off
        answer.applyCss();
    }

    private boolean fits(double sizeEm) {
        Text measured = new Text(answer.getText());
        measured.setFont(
                Typeface.of(FontWeight.BOLD, sizeEm * window.appearance().em()));
        return measured.getLayoutBounds().getWidth()
                <= line.getWidth() - state.getWidth() - window.appearance().em();
    }

    /** Fills the menu that announces or ends maintenance work. End times count from the moment at which the menu is opened. */
    private void fillMaintenanceMenu() {
        long now = moment.timeMicros().get();
        boolean isAnnounced = health.verdict()
                .get()
                .filter(known -> known.suppression().hasWorkAt(now))
                .isPresent();
        Stream<MenuItem> announce = MAINTENANCE_MINUTES.stream().map(minutes -> {
            long until = now + TimeUnit.MINUTES.toMicros(minutes);
            return item(messages.get("health.announce", words.minute(until)), until);
        });
        state.getItems().setAll(isAnnounced ? List.of(item(messages.get("health.endWork"), 0)) : announce.toList());
    }

    private MenuItem item(String text, long workUntilMicros) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(event -> health.updateSuppression(before -> before.withWorkUntil(workUntilMicros)));
        return item;
    }

    /** Promises no failover where neither a cluster nor Sentinels were seen, as in a replay of logs. */
    private String meaning(HealthState state) {
        DeploymentSnapshot shown = moment.snapshot().get();
        boolean hasFailover =
                shown.topology().has(Capability.BUS) || !shown.sentinels().isEmpty();
        return state == HealthState.HEALTHY && !hasFailover ? messages.get("health.serving") : words.meaning(state);
    }
}
