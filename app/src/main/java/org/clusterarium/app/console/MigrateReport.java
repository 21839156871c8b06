package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.views.words.MigrationWords;

/** The result of {@code clusterarium migrate} as JSON. */
record MigrateReport(MigrationWords words) {
    /** @param status at the end; empty if it has not run */
    ObjectNode of(MigrationPreview preview, Optional<MigrationStatus> status, long keysPerSecond) {
        ObjectNode node = finished(
                Stream.concat(preview.notices().stream(), status.stream().flatMap(last -> last.notes().stream()))
                        .toList());
        node.put("from", status.map(MigrationStatus::from).orElse(preview.from().name()))
                .put("to", status.map(MigrationStatus::to).orElse(preview.to().name()))
                .put("keys", preview.from().allKeys())
                .put("expectedMillis", preview.expectedMillis(keysPerSecond));
        status.ifPresent(last -> {
            node.put("copiedKeys", last.copiedKeys())
                    .put("comparedKeys", last.comparison().keys())
                    .put("differences", last.comparison().differences())
                    .put("switches", last.switches());
            last.pauseMillis().ifPresent(millis -> node.put("pauseMillis", millis));
            ArrayNode examples = node.putArray("differentKeys");
            last.comparison()
                    .examples()
                    .forEach(difference -> examples.addObject()
                            .put("key", difference.key().name())
                            .put("database", difference.key().database())
                            .put("kind", difference.kind().name()));
        });
        return node;
    }

    ObjectNode finished(List<Notice> notices) {
        ObjectNode node = JsonNodeFactory.instance.objectNode().put("ok", true);
        ArrayNode notes = node.putArray("notes");
        notices.forEach(
                notice -> notes.addObject().put("kind", notice.kind().name()).put("text", words.of(notice)));
        return node;
    }
}
