package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.stage.Stage;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Shortcuts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.testfx.api.FxRobot;
import org.testfx.util.WaitForAsyncUtils;

/** The window as it is built for a Mac. On other systems JavaFX draws the menu bar inside the window. */
@Tag("slow")
class MacWindowTest {
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Platform::runLater);
    private final AtomicInteger quits = new AtomicInteger();
    private WindowView view;
    private Stage stage;

    @BeforeEach
    void open() {
        // TestFX would report here what other tests have thrown on the JavaFX thread
        WaitForAsyncUtils.clearExceptions();
        System.setProperty(Shortcuts.MAC_PROPERTY, "true");
        view = FxStage.onFx(() -> {
            window.watch(new SampleDeployment(SampleDeployment.START + 1_000_000));
            return new WindowView(window);
        });
        stage = FxStage.show(view, Theme.DARK, 1440, 900);
        FxStage.onFx(() -> {
            // the headless screen does not clip. After full screen, a late frame fits only into its corner
            stage.setX(0);
            stage.setY(0);
            window.program()
                    .set(Optional.of(new ProgramActions(
                            List.of("clusterarium 1.2"), () -> {}, CompletableFuture::new, quits::incrementAndGet)));
            window.files(FileAction.SAVE_PAGE).set(Optional.of(() -> {}));
            stage.requestFocus();
        });
    }

    @AfterEach
    void close() {
        System.clearProperty(Shortcuts.MAC_PROPERTY);
        FxStage.onFx(() -> {
            view.dispose();
            stage.close();
        });
    }

    private MenuBar bar() {
        return (MenuBar) view.lookup(".menu-bar");
    }

    private void choose(String start) {
        FxStage.onFx(() -> bar().getMenus().stream()
                .flatMap(menu -> menu.getItems().stream())
                .filter(item -> item.getText().startsWith(start))
                .forEach(MenuItem::fire));
    }

    @Test
    void theSystemMenuBarHasAboutSettingsAndQuit() {
        assertThat(bar().isUseSystemMenuBar()).isTrue();
        choose("About");
        assertThat(window.notice().get()).map(Notice::text).contains("clusterarium 1.2");
        choose("Settings");
        assertThat(((MenuButton) view.lookup("#settings-menu")).isShowing()).isTrue();
        choose("Quit");
        assertThat(quits).hasValue(1);
    }

    @Test
    void theMenuEntersAndExitsFullScreen() {
        choose("Enter or exit full screen");
        assertThat(stage.isFullScreen()).isTrue();
        choose("Enter or exit full screen");
        assertThat(stage.isFullScreen()).isFalse();
    }

    @Test
    void behindADialogOnlyQuitWorks() {
        choose("Help: search");
        choose("Present");
        choose("Quit");
        assertThat(window.appearance().presenting().get()).isFalse();
        assertThat(quits).hasValue(1);
    }

    @Test
    void aKeyThatIsAlsoInTheMenuActsOnce() {
        new FxRobot().targetWindow(stage).push(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.ENTER);
        assertThat(FxStage.onFx(() -> window.appearance().presenting().get())).isTrue();
    }

    @Test
    void hintsSayCmdAndNoActionShowsAKeyOfMacOs() {
        assertThat(((Button) view.lookup("#palette-button")).getAccessibleHelp())
                .endsWith("(Cmd+K)");
        assertThat(FxStage.onFx(
                        () -> ((WindowContent) view.content()).registry().actions()))
                .flatMap(action -> action.keys().stream().limit(1).toList())
                .contains(KeyCombination.valueOf("Shortcut+Shift+E"))
                .doesNotContain(KeyCombination.valueOf("F11"), KeyCombination.valueOf("Shortcut+Shift+W"));
    }

    @Test
    void theMenusFollowTheLanguageAndOtherSystemsHaveNone() {
        FxStage.onFx(() -> window.appearance().language().set(Locale.SIMPLIFIED_CHINESE));
        assertThat(bar().getMenus()).map(Menu::getText).containsExactly("文件", "显示", "帮助");
        System.clearProperty(Shortcuts.MAC_PROPERTY);
        FxStage.onFx(() -> window.appearance().language().set(Locale.ENGLISH));
        assertThat(bar() != null).isEqualTo(OS.MAC.isCurrentOs());
    }
}
