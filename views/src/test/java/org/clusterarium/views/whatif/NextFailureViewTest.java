package org.clusterarium.views.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.scene.ProductionCluster;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class NextFailureViewTest {
    @Test
    void hostsHaveTheirShortNamesAndTheRestIsCounted() {
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(ProductionCluster.of(18, 9, ProductionCluster.Naming.HOSTS, 3, 0, new Random(1))
                .snapshot());
        SampleDeployment sample = new SampleDeployment(timeline.endMicros());
        sample.setTimeline(timeline);
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(sample));
        Messages texts = Messages.of(WhatIfView.class, "WhatIf", Locale.ENGLISH);
        WhatIfViewModel model = new WhatIfViewModel(moment, texts, Runnable::run);

        NextFailureView view = FxStage.onFx(() -> new NextFailureView(model, texts));
        Stage stage = FxStage.show(view, Theme.DARK, 310, 300);
        FxStage.settle(stage, () -> {});
        FxStage.picture(stage, "next-failure");

        assertThat(view.getChildren())
                .map(label -> ((Label) label).getText())
                .containsSubsequence("redis-01", "redis-06", "and 12 more hosts");
        assertThat(model.choices().get().getLast().nodes())
                .map(Outlook.NodeChoice::name)
                .containsExactly("redis-18");
        FxStage.onFx(stage::close);
    }
}
