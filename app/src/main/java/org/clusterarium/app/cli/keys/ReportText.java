package org.clusterarium.app.cli.keys;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.KeyReport;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.keyspace.LargeKey;
import org.clusterarium.model.keyspace.Lifetime;
import org.clusterarium.model.keyspace.SizeClass;
import org.clusterarium.views.words.Quantities;

/** Prints a key report as text tables, with the largest groups of each kind. */
public final class ReportText {
    private static final int MAX_PREFIXES = 20;
    private static final int MAX_SLOTS = 5;
    /** How many large keys of each type are listed. */
    private static final int MAX_LARGE = 5;

    private static final int MAX_CHANGES = 10;
    private static final int NAME_WIDTH = 36;

    private static final Map<String, String> WORDS = Map.ofEntries(
            Map.entry(KeyType.STRING.name(), "strings"),
            Map.entry(KeyType.LIST.name(), "lists"),
            Map.entry(KeyType.SET.name(), "sets"),
            Map.entry(KeyType.SORTED_SET.name(), "sorted sets"),
            Map.entry(KeyType.HASH.name(), "hashes"),
            Map.entry(KeyType.STREAM.name(), "streams"),
            Map.entry(KeyType.ARRAY.name(), "arrays"),
            Map.entry(KeyType.BITMAP.name(), "bitmaps"),
            Map.entry(KeyType.PATH_HASH.name(), "path hashes"),
            Map.entry(KeyType.MODULE.name(), "values of modules"),
            Map.entry(SizeClass.BELOW_128_BYTES.name(), "below 128 B"),
            Map.entry(SizeClass.BELOW_1_KIB.name(), "128 B to 1 KiB"),
            Map.entry(SizeClass.BELOW_16_KIB.name(), "1 to 16 KiB"),
            Map.entry(SizeClass.BELOW_128_KIB.name(), "16 to 128 KiB"),
            Map.entry(SizeClass.BELOW_1_MIB.name(), "128 KiB to 1 MiB"),
            Map.entry(SizeClass.BELOW_16_MIB.name(), "1 to 16 MiB"),
            Map.entry(SizeClass.LARGER.name(), "16 MiB and more"),
            Map.entry(Lifetime.FOREVER.name(), "never"),
            Map.entry(Lifetime.EXPIRED.name(), "expired already"),
            Map.entry(Lifetime.UP_TO_AN_HOUR.name(), "within an hour"),
            Map.entry(Lifetime.UP_TO_A_DAY.name(), "within a day"),
            Map.entry(Lifetime.UP_TO_A_WEEK.name(), "within a week"),
            Map.entry(Lifetime.UP_TO_30_DAYS.name(), "within 30 days"),
            Map.entry(Lifetime.LONGER.name(), "later"));

    private final PrintWriter out;
    private final Quantities quantities = new Quantities(Locale.ENGLISH);

    public ReportText(PrintWriter out) {
        this.out = out;
    }

    /** Writes the report. */
    public void print(KeyReport report) {
        out.println(quantities.count(report.all().keys()) + " keys take about "
                + quantities.bytes(report.all().bytes()) + " of memory.");
        long all = report.all().bytes();
        table("prefix", report.prefixes(), MAX_PREFIXES, all);
        table("type", inWords(report.types()), Integer.MAX_VALUE, all);
        table("size of a key", inWords(report.sizes()), Integer.MAX_VALUE, all);
        table("expires", inWords(report.lifetimes()), Integer.MAX_VALUE, all);
        table(
                "largest slots",
                report.slots().stream()
                        .sorted(KeyGroup.BY_MEMORY)
                        .limit(MAX_SLOTS)
                        .toList(),
                MAX_SLOTS,
                all);
        heading("largest keys", "elements");
        for (KeyType type : KeyType.values()) {
            report.largest().stream()
                    .filter(key -> key.type() == type)
                    .limit(MAX_LARGE)
                    .forEach(this::row);
        }
    }

    private static List<KeyGroup> inWords(List<KeyGroup> groups) {
        return groups.stream()
                .map(group ->
                        new KeyGroup(Objects.requireNonNull(WORDS.get(group.name())), group.keys(), group.bytes()))
                .toList();
    }

    private void row(LargeKey key) {
        String place = key.database() == 0 ? "" : " (database " + key.database() + ")";
        row(
                key.name() + place,
                key.elements() == 0 ? "" : quantities.count(key.elements()),
                key.bytes(),
                Objects.requireNonNull(WORDS.get(key.type().name())));
    }

    /** Writes what has grown, and what has shrunk. */
    public void printGrowth(KeyReport before, KeyReport now) {
        long grown = now.all().bytes() - before.all().bytes();
        out.println();
        out.println(
                "Since then, the keys take " + quantities.bytes(Math.abs(grown)) + (grown < 0 ? " less." : " more."));
        List<KeyGroup> changes = now.prefixGrowth(before);
        table("grown", changes.stream().filter(change -> change.bytes() > 0).toList(), MAX_CHANGES, 0);
        table(
                "shrunk",
                changes.reversed().stream().filter(change -> change.bytes() < 0).toList(),
                MAX_CHANGES,
                0);
    }

    /**
     * Prints a table of key groups.
     *
     * @param all total bytes, for the percentage of each group; 0 to print no percentages
     */
    private void table(String heading, List<KeyGroup> groups, int maxRows, long all) {
        if (groups.isEmpty()) {
            return;
        }
        heading(heading, "keys");
        for (KeyGroup group : groups.subList(0, Math.min(maxRows, groups.size()))) {
            String share = all == 0 ? "" : String.format(Locale.ENGLISH, "%.1f %%", 100.0 * group.bytes() / all);
            row(
                    group.name().isEmpty() ? "(other names)" : group.name(),
                    quantities.count(group.keys()),
                    group.bytes(),
                    share);
        }
        if (groups.size() > maxRows) {
            out.println("and " + (groups.size() - maxRows) + " more; --json lists all");
        }
    }

    private void heading(String first, String second) {
        out.println();
        out.println(String.format("%-" + NAME_WIDTH + "s %13s %10s", first, second, "memory"));
    }

    private void row(String name, String count, long bytes, String note) {
        out.println(String.format("%-" + NAME_WIDTH + "s %13s %10s  %s", name, count, quantities.bytes(bytes), note)
                .stripTrailing());
    }
}
