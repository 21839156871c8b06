package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.RowChoice;
import org.clusterarium.views.scene.Viewport;
import org.junit.jupiter.api.Test;

/** Sentinels with several masters have one named row for each. */
class MasterRowsTest {
    private static final long SECOND = 1_000_000;
    private static final LabOptions TWO = new LabOptions(3, 2, 2, 6_379, 5_000, LabOptions.SENTINELS.answerAs(), 3);

    private final VirtualLab lab = VirtualLab.form(new VirtualLab.Options("shop", TWO, 1));

    private LiveScene scene(RowChoice choice) {
        Moment moment = Moment.of(lab, lab.nowMicros(), new ShardHistory(lab.timeline()).at(lab.nowMicros()));
        return new LiveScene(moment, Focus.NONE.withRows(choice), new Viewport(920, 420, Locale.ENGLISH, true, true));
    }

    private static List<String> texts(LiveScene scene) {
        return scene.labels().stream().map(Figure.Text::text).toList();
    }

    @Test
    void eachMasterHasItsOwnStateAndCanBeShownAlone() {
        lab.runFor(12 * SECOND);
        List<String> names = lab.latest().sentinels().masterNames();
        lab.inject(new Fault.KillNode(AddressId.of(lab.latest()
                .sentinels()
                .leading(names.getFirst())
                .orElseThrow()
                .master()
                .replicas()
                .getFirst()
                .instance()
                .address())));
        lab.runFor(3 * SECOND);

        LiveScene all = scene(RowChoice.DEFAULT);
        assertThat(texts(all))
                .containsSubsequence("Sentinels", "quorum 2", names.getFirst(), "At risk", names.getLast(), "Healthy");

        LiveScene alone = scene(all.offers().getLast().choice());
        assertThat(alone.rows()).isEmpty();
        assertThat(alone.layout().spots()).hasSize(6);
        assertThat(texts(alone)).contains(names.getLast()).doesNotContain(names.getFirst());
        assertThat(scene(alone.offers().getFirst().choice()).layout().spots()).hasSize(9);
    }
}
