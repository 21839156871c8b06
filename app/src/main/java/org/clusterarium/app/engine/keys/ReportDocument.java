package org.clusterarium.app.engine.keys;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.app.engine.storage.Json;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyReport;
import org.clusterarium.model.keyspace.KeySource;
import org.clusterarium.model.keyspace.LargeKey;
import org.clusterarium.model.text.InputLimit;

/** A report on keys as JSON, which can be read again to compare it with a later one. */
public record ReportDocument(
        Optional<Boolean> ok,
        List<Source> sources,
        long keys,
        long bytes,
        List<KeyGroup> types,
        List<KeyGroup> prefixes,
        List<KeyGroup> sizes,
        List<KeyGroup> lifetimes,
        List<KeyGroup> slots,
        List<LargeKey> largest,
        Optional<Growth> grown) {
    record Source(
            String name,
            long bytes,
            long keys,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String problem) {}

    record Growth(List<KeyGroup> types, List<KeyGroup> prefixes) {}

    /** @param before an earlier report to compare with */
    public static ReportDocument of(KeyInventory keys, Optional<KeyReport> before) {
        KeyReport report = keys.report();
        return new ReportDocument(
                Optional.of(keys.sources().stream().allMatch(KeySource::isComplete)),
                keys.sources().stream()
                        .map(one -> new Source(one.name(), one.bytes(), one.keys(), one.problem()))
                        .toList(),
                report.all().keys(),
                report.all().bytes(),
                report.types(),
                report.prefixes(),
                report.sizes(),
                report.lifetimes(),
                report.slots(),
                report.largest(),
                before.map(old -> new Growth(KeyGroup.growth(old.types(), report.types()), report.prefixGrowth(old))));
    }

    /**
     * Reads a report without its list of large keys.
     *
     * @throws IOException if the file cannot be read, or is no report
     */
    public static KeyReport read(Path file) throws IOException {
        ReportDocument saved = Json.read(file, InputLimit.REPORT_FILE, ReportDocument.class)
                .orElseThrow(() -> new IOException(file + " is neither an RDB file nor a report on keys"));
        if (Stream.of(saved.types, saved.prefixes, saved.sizes, saved.lifetimes, saved.slots)
                .anyMatch(Objects::isNull)) {
            throw new IOException(file + " is no report on keys");
        } else if (!saved.ok.orElse(true)) {
            throw new IOException(file + " cannot be compared, because a part of the keys could not be read then");
        }
        return new KeyReport(
                new KeyGroup("", saved.keys, saved.bytes),
                saved.types,
                saved.prefixes,
                saved.sizes,
                saved.lifetimes,
                saved.slots,
                List.of());
    }
}
