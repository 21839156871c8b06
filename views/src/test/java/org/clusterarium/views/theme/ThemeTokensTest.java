package org.clusterarium.views.theme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import javafx.scene.paint.Color;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.control.CanvasStack;
import org.junit.jupiter.api.Test;

class ThemeTokensTest {
    private static final Pattern TOKEN = Pattern.compile("(-cl-[a-z0-9-]+):\\s*([^;]+);");

    @Test
    void bothThemesDefineEveryTokenAndNoOther() {
        List<String> names =
                Arrays.stream(Token.values()).map(Token::cssName).sorted().toList();

        assertThat(tokens("tokens-dark.css").keySet()).containsExactlyElementsOf(names);
        assertThat(tokens("tokens-light.css").keySet()).containsExactlyElementsOf(names);
    }

    @Test
    void textStatesMessagesAndShardsContrastWithTheSurfaceInBothThemes() {
        for (String sheet : List.of("tokens-dark.css", "tokens-light.css")) {
            Map<String, Color> colours = tokens(sheet);
            Color surface = colours.get("-cl-surface");
            for (String text : List.of("-cl-text", "-cl-muted")) {
                assertThat(Contrast.of(colours.get(text), surface))
                        .as(sheet + text)
                        .isGreaterThanOrEqualTo(Contrast.MIN_FOR_TEXT);
            }
            for (String state : List.of("ok", "warn", "danger", "info")) {
                assertThat(Contrast.of(colours.get("-cl-" + state), colours.get("-cl-" + state + "-surface")))
                        .as(sheet + state)
                        .isGreaterThanOrEqualTo(Contrast.MIN_FOR_TEXT);
            }
            colours.forEach((name, colour) -> {
                if (name.startsWith("-cl-shard-") || name.startsWith("-cl-message-")) {
                    assertThat(Contrast.of(colour, surface))
                            .as(sheet + name)
                            .isGreaterThanOrEqualTo(Contrast.MIN_FOR_MARKS);
                }
            });
        }
    }

    @Test
    void highContrastMeetsLevelAaaForTextsAndShowsEveryEdge() {
        for (Theme theme : List.of(Theme.DARK_CONTRAST, Theme.LIGHT_CONTRAST)) {
            Palette palette = FxStage.onFx(() -> {
                Palette made = new Palette();
                StackPane root = new StackPane(made);
                Scene scene = new Scene(root, 100, 100);
                theme.opposite().applyTo(scene);
                theme.applyTo(scene);
                root.applyCss();
                return made;
            });
            for (Token ground : List.of(Token.BACKGROUND, Token.SURFACE, Token.RAISED, Token.DANGER_SURFACE)) {
                assertThat(List.of(
                                Token.TEXT, Token.MUTED, Token.ACCENT, Token.OK, Token.WARN, Token.DANGER, Token.INFO))
                        .as(theme + " on " + ground)
                        .allMatch(text -> Contrast.of(palette.color(text), palette.color(ground)) >= 7);
                assertThat(Contrast.of(palette.color(Token.LINE), palette.color(ground)))
                        .isGreaterThanOrEqualTo(Contrast.MIN_FOR_MARKS);
            }
        }
    }

    /** Lightness alone tells them apart, whatever colours somebody can see. */
    @Test
    void amountsStandOutTheMoreTheLargerTheyAreInBothThemes() {
        for (String sheet : List.of("tokens-dark.css", "tokens-light.css")) {
            Map<String, Color> colours = tokens(sheet);
            double before = 1;
            for (int level = 0; level <= Token.HEAT_COLOURS; level++) {
                double now = Contrast.of(colours.get(Token.heat(level).cssName()), colours.get("-cl-surface"));
                assertThat(now / before).as(sheet + level).isGreaterThan(level == 0 ? 1.05 : 1.2);
                before = now;
            }
        }
    }

    @Test
    void aCanvasThatShrinksAndGrowsBetweenTwoFramesIsDrawnAgain() {
        FxStage.onFx(() -> {
            CanvasStack canvas = new CanvasStack(1);
            canvas.resize(200, 200);
            canvas.layout();
            int drawn = canvas.palette().revision().get();
            for (int height : List.of(80, 200)) {
                canvas.resize(200, height);
                canvas.layout();
            }
            assertThat(canvas.palette().revision().get()).isGreaterThan(drawn);
        });
    }

    @Test
    void aPaletteTakesTheColoursOfTheThemeAndOfTheOtherOneAfterASwitch() {
        Palette palette = FxStage.onFx(Palette::new);
        FxStage.onFx(() -> {
            StackPane root = new StackPane(palette);
            Scene scene = new Scene(root, 100, 100);
            for (Theme theme : List.of(Theme.DARK, Theme.LIGHT, Theme.DARK)) {
                int before = palette.revision().get();
                theme.applyTo(scene);
                root.applyCss();
                Map<String, Color> wanted = tokens(theme == Theme.DARK ? "tokens-dark.css" : "tokens-light.css");
                for (Token token : Token.values()) {
                    assertThat(palette.color(token)).as(token.name()).isEqualTo(wanted.get(token.cssName()));
                }
                assertThat(palette.revision().get()).isGreaterThan(before);
            }
        });
    }

    @Test
    void aPaletteFollowsTheFontSizeOfTheWindow() {
        Palette palette = FxStage.onFx(Palette::new);
        FxStage.onFx(() -> {
            StackPane root = new StackPane(palette);
            Theme.DARK.applyTo(new Scene(root, 100, 100));
            root.applyCss();
            assertThat(palette.zoom()).isEqualTo(1);

            root.setStyle("-fx-font-size: 26px");
            root.applyCss();

            assertThat(palette.zoom()).isEqualTo(2);
        });
    }

    private static Map<String, Color> tokens(String sheet) {
        try (InputStream file = Objects.requireNonNull(Theme.class.getResourceAsStream(sheet))) {
            Matcher matcher = TOKEN.matcher(new String(file.readAllBytes(), StandardCharsets.UTF_8));
            Map<String, Color> tokens = new TreeMap<>();
            while (matcher.find()) {
                tokens.put(matcher.group(1), Color.web(matcher.group(2)));
            }
            return tokens;
        } catch (IOException unreadable) {
            throw new IllegalStateException(sheet, unreadable);
        }
    }
}
