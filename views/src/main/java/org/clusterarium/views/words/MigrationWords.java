package org.clusterarium.views.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.WriteStop;
import org.clusterarium.model.text.PlainText;

/** What the window and the command line say about a migration. */
public final class MigrationWords {
    private final Messages texts;
    private final Quantities quantities;

    public MigrationWords(Locale locale) {
        this.texts = Messages.of(MigrationWords.class, "Migration", locale);
        this.quantities = new Quantities(locale);
    }

    /** Describes a notice: the problem and its remedy. */
    public String of(Notice notice) {
        boolean hasBytes = Set.of(Notice.Kind.LOW_MEMORY, Notice.Kind.SHORT_BACKLOG, Notice.Kind.VALUE_TOO_LARGE)
                .contains(notice.kind());
        Object[] facts = notice.facts().stream()
                .map(fact -> hasBytes && fact instanceof Long bytes
                        ? quantities.bytes(bytes)
                        : fact instanceof String text ? PlainText.line(text) : fact)
                .toArray();
        return texts.get(notice.kind().name(), facts);
    }

    public String of(MigrationStatus.Difference difference) {
        return texts.get(
                "difference." + difference.kind(),
                difference.key().name(),
                difference.key().database());
    }

    /**
     * Both sides, the duration and the load, one line each.
     *
     * @param keysPerSecond the user's limit; 0 for none
     */
    public List<String> preview(MigrationPreview preview, long keysPerSecond) {
        List<String> lines =
                new ArrayList<>(List.of(texts.get("from", side(preview.from())), texts.get("to", side(preview.to()))));
        if (!preview.isResumed()) {
            lines.add(texts.get(
                    "duration",
                    quantities.duration(preview.expectedMillis(keysPerSecond)),
                    preview.from().libraries().size()));
            boolean isScanned = preview.from().refusedReplication().isPresent();
            lines.add(texts.get(
                    isScanned ? "load.scan" : "load.replica",
                    quantities.bytes(preview.from().dataBytes())));
        }
        return lines;
    }

    private String side(Inventory side) {
        int masters = side.layout().isCluster() ? side.layout().masters().size() : 0;
        return texts.get(
                "side", side.name(), side.products(), masters, side.allKeys(), quantities.bytes(side.dataBytes()));
    }

    /**
     * A heading, and the steps of the switch.
     *
     * @param redirect the user's command; empty for none
     */
    public List<String> switchPlan(MigrationPreview preview, String redirect) {
        List<String> steps = new ArrayList<>();
        WriteStop stop = preview.from().writeStop();
        steps.add(
                preview.refusedPause().isPresent()
                        ? "switch.stopped"
                        : stop == WriteStop.PAUSE ? "switch.pause" : "switch.refuse");
        steps.add(
                preview.from().refusedSwitch().isPresent()
                        ? "switch.staysOpen"
                        : switch (stop) {
                            case PAUSE, ACL -> "switch.close";
                            case MIN_REPLICAS, MIN_REPLICAS_DESPITE_SCRIPTS -> "switch.minReplicas";
                            case DETACH -> "switch.detach";
                            case UNASSIGN -> "switch.unassign";
                        });
        steps.add(
                !redirect.isBlank()
                        ? "switch.command"
                        : preview.from().refusedSwitch().isPresent() ? "switch.noCommand.open" : "switch.noCommand");
        steps.add(
                !stop.usesRights()
                        ? "switch.end"
                        : preview.to().refusedReplication().isEmpty() ? "switch.back" : "switch.backByScan");
        List<String> lines = new ArrayList<>(List.of(texts.get("switch")));
        Inventory target = preview.to();
        steps.forEach(step -> lines.add(
                "  " + lines.size() + ". " + texts.get(step, preview.from().name(), target.name(), target.address())));
        return lines;
    }

    /** Describes the migration's current phase in one or two sentences. */
    public String state(MigrationStatus status) {
        return texts.get(
                status.isBehind() ? "phase.BEHIND" : "phase." + status.phase(),
                status.from(),
                status.to(),
                status.copiedKeys(),
                Math.max(status.copiedKeys(), status.sourceKeys()),
                status.comparison().keys(),
                status.comparison().differences(),
                quantities.duration(status.delayMillis()),
                status.switches() % 2);
    }

    /** The message after a switch, with the length of the pause. */
    public String switched(MigrationStatus status) {
        return texts.get(
                Notice.areVerified(status.notes()) ? "switched" : "switched.unverified",
                status.address(),
                status.pauseMillis().orElse(0));
    }
}
