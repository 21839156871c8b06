package org.clusterarium.views.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.model.lesson.LabActions;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.words.Messages;

/** Writes a lesson that repeats what was done to a lab. The form is that of {@link LessonReader}. */
public final class SavedLesson {
    /** The highest number that a lesson can state. */
    private static final int MAX_SEED = 9_999_999;

    private SavedLesson() {}

    /** Returns the whole Markdown file. */
    public static String of(LabActions actions, Locale language) {
        Messages texts = Messages.of(SavedLesson.class, "Lesson", language);
        NewLab lab = actions.lab();
        String experiment = actions.experiment();
        int servers = lab.masters() * (lab.replicas() + 1);
        return String.join(
                "\n\n",
                "<!--\n" + String.join("\n", settings(lab)) + "\n-->\n# " + texts.get("saved.title"),
                "## " + texts.get("saved.lab"),
                texts.get("saved.lab." + lab.kind(), servers, lab.hosts(), lab.masters(), lab.sentinels()),
                "## " + texts.get("saved.experiment"),
                texts.get(
                        experiment.lines().anyMatch(line -> line.startsWith("#")) ? "saved.incomplete" : "saved.watch"),
                "```experiment\n" + experiment + "```\n");
    }

    private static List<String> settings(NewLab lab) {
        String kind = switch (lab.kind()) {
            case CLUSTER -> "cluster";
            case SENTINELS -> "sentinel";
            case REPLICATION -> "replication";
            case SERVERS -> "servers";
        };
        List<String> lines = new ArrayList<>(List.of(
                "lab: " + kind,
                "clock: " + (lab.isSimulated() ? "virtual" : "real"),
                "hosts: " + lab.hosts(),
                "masters: " + lab.masters(),
                "replicas: " + lab.replicas(),
                "timeout: " + lab.timeoutMillis()));
        if (lab.sentinels() > 0) {
            lines.add("sentinels: " + lab.sentinels());
        }
        if (lab.quorum() > 0) {
            lines.add("quorum: " + lab.quorum());
        }
        if (lab.seed() > 0 && lab.seed() <= MAX_SEED) {
            lines.add("seed: " + lab.seed());
        }
        lab.password().ifPresent(password -> lines.add("password: " + password));
        return lines;
    }
}
