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

    /** Pictures of real servers, which {@code RowsWindowTest} takes; the README of this module says how. */
    private static final String SHARDS = "shards.png";

    private static final String GROUPS = "groups.png";

    private Catalogue() {}

    /** Returns all pictures, in the order in which they are drawn. */
    public static List<Picture> pictures() {
        return List.of(
                english("election", Scenes.ELECTION),
                english("sentinels-election", SentinelScenes.ELECTION),
                english("staged-plan", OperationScenes.STAGED),
                english("fleet", new FleetScene()),
                english("promotion", Scenes.PROMOTION),
                english("nodes-60", FleetScene.afterFailover(new LabOptions(10, 30, 1, 7000, 5_000))),
                english("slot-map", Scenes.SLOT_MAP),
                english("charts", Scenes.CHARTS),
                english("history", new HistoryScene()),
                english("connect", Scenes.CONNECT),
                english("running-reshard", OperationScenes.RUNNING),
                english("remove-node", OperationScenes.REMOVE_NODE),
                english("doctor", OperationScenes.DOCTOR),
                english("what-if", LearningScenes.FORECAST),
                english("presentation", LearningScenes.PRESENTATION),
                chinese("election", Scenes.ELECTION),
                chinese("sentinels-election", SentinelScenes.ELECTION),
                chinese("staged-plan", OperationScenes.STAGED));
    }

    /** The files of the catalogue's pictures, the moving one and those of the web pages included. */
    public static List<String> fileNames() {
        return Stream.concat(
                        pictures().stream().map(Picture::fileName),
                        Stream.of(Film.FILE_NAME, WEB_PAGE, WEB_LESSON, SHARDS, GROUPS))
                .toList();
    }

    private static Picture english(String name, Scene scene) {
        return Picture.of(name, scene, Theme.DARK, Locale.ENGLISH);
    }

    private static Picture chinese(String name, Scene scene) {
        return Picture.of(name + "-light-zh", scene, Theme.LIGHT, Locale.SIMPLIFIED_CHINESE);
    }
}
