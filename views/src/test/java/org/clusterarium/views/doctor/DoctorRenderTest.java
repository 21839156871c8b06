package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollPane;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import javafx.stage.Stage;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.ReplyLatencies;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

/** Writes pictures of the page to {@code target/renders} for people to look at. */
class DoctorRenderTest {
    @Test
    void healthyAndIllInBothThemesAndLanguages() {
        ClusterSurvey healthy =
                new SampleOperations().survey(Set.of()).toCompletableFuture().join();
        render("doctor-healthy-dark", healthy, Theme.DARK, Locale.ENGLISH);
        render("doctor-healthy-light-zh", healthy, Theme.LIGHT, Locale.SIMPLIFIED_CHINESE);
        render("doctor-ill-dark", Damage.everything(), Theme.DARK, Locale.ENGLISH);
        render("doctor-ill-light-zh", Damage.everything(), Theme.LIGHT, Locale.SIMPLIFIED_CHINESE);
    }

    @Test
    void onlySomeOfAThousandFindingsAreDrawn() {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment()
                .set(Optional.of(new SampleDeployment(SampleDeployment.START)
                        .offering(new SampleOperations()
                                .showing(Damage.manyOpenSlots(
                                        SampleDeployment.HOST03_6382, slot -> new NodeId("%040x".formatted(slot)))))));
        Messages texts = Messages.of(DoctorView.class, "Doctor", Locale.ENGLISH);
        HealthViewModel health = new HealthViewModel(
                moment, new ReplyLatencies(moment), Optional::empty, Optional::empty, Runnable::run);
        DoctorViewModel model = new DoctorViewModel(health, moment, texts, ZoneId.of("UTC"));
        DoctorView view = FxStage.onFx(() -> new DoctorView(model, new SelectionViewModel(), texts));
        FxStage.onFx(() -> pulse(view, health));

        assertThat(model.state().get().report().orElseThrow().cards()).hasSizeGreaterThanOrEqualTo(500);
        assertThat(view.lookupAll(".doctor-card")).hasSizeBetween(10, 50);
    }

    private static void pulse(DoctorView view, HealthViewModel health) {
        view.pulse();
        health.pulse(16_667);
        view.pulse();
    }

    /** What a title names leads there from the title, and needs no button below it. */
    private static void assertNothingIsNamedTwice(DoctorView view) {
        for (Node card : view.lookupAll(".doctor-card")) {
            String title = ((TextFlow) card.lookup(".doctor-what"))
                    .getChildren().stream()
                            .map(part -> part instanceof Text text ? text.getText() : ((Hyperlink) part).getText())
                            .collect(Collectors.joining());
            assertThat(card.lookupAll(".doctor-links .button"))
                    .extracting(button -> ((Button) button).getText())
                    .noneMatch(title::contains);
        }
    }

    private static void render(String name, ClusterSurvey survey, Theme theme, Locale locale) {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment()
                .set(Optional.of(
                        new SampleDeployment(SampleDeployment.START).offering(new SampleOperations().showing(survey))));
        Messages texts = Messages.of(DoctorView.class, "Doctor", locale);
        HealthViewModel health = new HealthViewModel(
                moment, new ReplyLatencies(moment), Optional::empty, Optional::empty, Runnable::run);
        DoctorViewModel model = new DoctorViewModel(health, moment, texts, ZoneId.of("UTC"));
        model.setOnPlan((plan, seen) -> {});
        DoctorView view = FxStage.onFx(() -> new DoctorView(model, new SelectionViewModel(), texts));
        Stage stage = FxStage.show(
                FxStage.onFx(() -> {
                    ScrollPane scroll = new ScrollPane(view);
                    scroll.setFitToWidth(true);
                    return scroll;
                }),
                theme,
                330,
                name.contains("healthy") ? 150 : 1_000);
        FxStage.settle(stage, () -> pulse(view, health));
        FxStage.picture(stage, name);
        assertNothingIsNamedTwice(view);
        FxStage.onFx(stage::close);
    }
}
