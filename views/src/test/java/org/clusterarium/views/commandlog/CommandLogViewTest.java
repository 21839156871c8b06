package org.clusterarium.views.commandlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class CommandLogViewTest {
    @Test
    void aLongCommandWrapsAndIsNotShortened() {
        SampleRemote shop = new SampleRemote(ConnectionLabel.DEV);
        for (String words : new String[] {"PING", "COMMAND INFO " + "'cluster|migrateslots' ".repeat(8), "DBSIZE"}) {
            shop.sent(new CommandLog.Entry(
                    words.length(),
                    1,
                    NodeAddress.of("h", 1),
                    "redis-cli -h redis-01.shop.example.org -p 6379 " + words,
                    false,
                    false,
                    Optional.of(new CommandLog.Outcome(true, "2 items", 400))));
        }
        for (Theme theme : new Theme[] {Theme.LIGHT, Theme.DARK}) {
            Locale language = theme == Theme.LIGHT ? Locale.ENGLISH : Locale.SIMPLIFIED_CHINESE;
            CommandLogView view = FxStage.onFx(() -> {
                MomentViewModel moment = new MomentViewModel();
                moment.deployment().set(Optional.of(shop));
                return new CommandLogView(
                        new CommandLogViewModel(moment), Messages.of(CommandLogView.class, "CommandLog", language));
            });
            Stage stage = FxStage.show(view, theme, 1280, 720);
            FxStage.settle(stage, () -> view.pulse(1_000_000));
            FxStage.picture(stage, "command-log-" + theme);

            assertThat(FxStage.onFx(() -> view.lookupAll(".command-log-line").stream()
                            .map(Label.class::cast)
                            .filter(line -> !line.getText().isEmpty())
                            .map(Label::isTextTruncated)
                            .toList()))
                    .hasSizeGreaterThanOrEqualTo(3)
                    .containsOnly(false);
            FxStage.onFx(stage::close);
        }
    }
}
