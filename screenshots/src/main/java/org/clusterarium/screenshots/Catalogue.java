package org.clusterarium.screenshots;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.clusterarium.screenshots.scene.FleetScene;
import org.clusterarium.screenshots.scene.HistoryScene;
import org.clusterarium.screenshots.scene.LearningScenes;
import org.clusterarium.screenshots.scene.OperationScenes;
import org.clusterarium.screenshots.scene.Scene;
import org.clusterarium.screenshots.scene.Scenes;
import org.clusterarium.screenshots.scene.SentinelScenes;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.views.theme.Theme;

/** Every picture of the documentation. */
public final class Catalogue {
    /** Taken by hand in a browser; the README of {@code simulator/web} says how. */
    private static final String WEB_PAGE = "web-page.png";

    private static final String WEB_LESSON = "web-lesson.png";

    private Catalogue() {}

    /** Returns all pictures, in the order in which they are drawn. */
    public static List<Picture> pictures() {
        FleetScene fleet = new FleetScene();
        return Stream.of(
                        twoVariants("fleet", fleet),
                        allVariants("cluster", fleet.page("search")),
                        List.of(
                                new Picture(
                                        "cluster-1920",
                                        fleet.page("search"),
                                        1920,
                                        1080,
                                        Theme.DARK,
                                        Locale.ENGLISH,
                                        42),
                                Picture.of(
                                        "cluster-contrast", fleet.page("search"), Theme.DARK_CONTRAST, Locale.ENGLISH),
                                Picture.of("no-answer", fleet.page("inventory"), Theme.DARK, Locale.ENGLISH),
                                Picture.of(
                                        "nodes-12",
                                        FleetScene.afterFailover(new LabOptions(4, 6, 1, 7000, 5_000)),
                                        Theme.DARK,
                                        Locale.ENGLISH),
                                Picture.of(
                                        "nodes-60",
                                        FleetScene.afterFailover(new LabOptions(10, 30, 1, 7000, 5_000)),
                                        Theme.DARK,
                                        Locale.ENGLISH)),
                        allVariants("lab-healthy", Scenes.HEALTHY),
                        allVariants("host-killed", Scenes.HOST_KILLED),
                        allVariants("promotion", Scenes.PROMOTION),
                        twoVariants("election", Scenes.ELECTION),
                        twoVariants("sentinels-election", SentinelScenes.ELECTION),
                        twoVariants("slot-map", Scenes.SLOT_MAP),
                        twoVariants("chaos-panel", Scenes.CHAOS),
                        twoVariants("timeline", Scenes.TIMELINE),
                        twoVariants("charts", Scenes.CHARTS),
                        twoVariants("history", new HistoryScene()),
                        twoVariants("connect", Scenes.CONNECT),
                        twoVariants("staged-plan", OperationScenes.STAGED),
                        twoVariants("running-reshard", OperationScenes.RUNNING),
                        twoVariants("remove-node", OperationScenes.REMOVE_NODE),
                        twoVariants("doctor", OperationScenes.DOCTOR),
                        allVariants("sentinels", SentinelScenes.FAILED_OVER),
                        twoVariants("sentinels-disagree", SentinelScenes.DISAGREEING),
                        twoVariants("new-lab", SentinelScenes.NEW_LAB),
                        twoVariants("what-if", LearningScenes.FORECAST),
                        twoVariants("events", LearningScenes.EVENTS),
                        twoVariants("experiment", LearningScenes.EXPERIMENT),
                        twoVariants("presentation", LearningScenes.PRESENTATION),
                        twoVariants("lesson", LearningScenes.LESSON))
                .flatMap(List::stream)
                .toList();
    }

    /** The files of the catalogue's pictures, the moving one and those of the web pages included. */
    public static List<String> fileNames() {
        return Stream.concat(
                        pictures().stream().map(Picture::fileName), Stream.of(Film.FILE_NAME, WEB_PAGE, WEB_LESSON))
                .toList();
    }

    /** Two variants of a picture: dark in English, light in Chinese. */
    private static List<Picture> twoVariants(String name, Scene scene) {
        return List.of(
                Picture.of(name, scene, Theme.DARK, Locale.ENGLISH),
                Picture.of(name + "-light-zh", scene, Theme.LIGHT, Locale.SIMPLIFIED_CHINESE));
    }

    /** Dark and light, English and Chinese; the plain name is that of dark and English. */
    private static List<Picture> allVariants(String name, Scene scene) {
        return List.of(
                Picture.of(name, scene, Theme.DARK, Locale.ENGLISH),
                Picture.of(name + "-light", scene, Theme.LIGHT, Locale.ENGLISH),
                Picture.of(name + "-zh", scene, Theme.DARK, Locale.SIMPLIFIED_CHINESE),
                Picture.of(name + "-light-zh", scene, Theme.LIGHT, Locale.SIMPLIFIED_CHINESE));
    }
}
