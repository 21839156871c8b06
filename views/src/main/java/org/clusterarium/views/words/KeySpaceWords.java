package org.clusterarium.views.words;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyReport;
import org.clusterarium.model.keyspace.KeySource;
import org.clusterarium.model.keyspace.LargeKey;
import org.clusterarium.model.keyspace.PrefixNode;
import org.clusterarium.model.keyspace.ReadingProgress;

/** Formats the results of a key space analysis: which keys, prefixes and slots use the servers' memory. */
public final class KeySpaceWords {
    private final Messages texts;
    private final Quantities quantities;

    public KeySpaceWords(Locale language) {
        texts = Messages.of(KeySpaceWords.class, "KeySpace", language);
        quantities = new Quantities(language);
    }

    /** The total keys and bytes, and the sources that they were read from. */
    public String detail(KeyInventory keys) {
        return texts.get(
                "detail",
                quantities.count(keys.report().all().keys()),
                quantities.bytes(keys.report().all().bytes()),
                keys.sources().stream().map(KeySource::name).collect(Collectors.joining(", ")));
    }

    public String largestPrefix(KeyReport report) {
        return report.prefixes().stream()
                .filter(prefix -> !prefix.name().isEmpty())
                .findFirst()
                .map(prefix -> texts.get(
                        isOutweighed(prefix, report) ? "largest.prefix.minor" : "largest.prefix",
                        pattern(prefix.name()),
                        share(bytesUnder(prefix, report), report)))
                .orElseGet(() -> texts.get(report.all().keys() == 0 ? "none" : "mixed"));
    }

    /** The pattern of a prefix also matches the groups of longer prefixes. */
    private static long bytesUnder(KeyGroup prefix, KeyReport report) {
        return report.prefixes().stream()
                .filter(other -> other.name().startsWith(prefix.name()))
                .mapToLong(KeyGroup::bytes)
                .sum();
    }

    /** Whether a single key, or the keys without a prefix, take more memory. */
    private static boolean isOutweighed(KeyGroup prefix, KeyReport report) {
        return report.prefixes().stream().anyMatch(other -> other.bytes() > prefix.bytes())
                || report.largest().stream().anyMatch(key -> key.bytes() > prefix.bytes());
    }

    public String largestKey(KeyReport report) {
        return report.largest().stream()
                .max(Comparator.comparingLong(LargeKey::bytes))
                .map(key ->
                        texts.get("largest.key", key.name(), quantities.bytes(key.bytes()), share(key.bytes(), report)))
                .orElseGet(() -> texts.get("none"));
    }

    public String largestSlot(KeyReport report) {
        return report.slots().stream()
                .max(Comparator.comparingLong(KeyGroup::bytes))
                .map(slot -> texts.get(
                        "largest.slot", slot.name(), quantities.bytes(slot.bytes()), share(slot.bytes(), report)))
                .orElseGet(() -> texts.get("none"));
    }

    /** What has grown most since an earlier report. */
    public String growth(KeyReport before, KeyReport now) {
        return now.prefixGrowth(before).stream()
                .findFirst()
                .filter(top -> top.bytes() > 0)
                .map(top -> texts.get("grown", pattern(top.name()), quantities.bytes(top.bytes())))
                .orElseGet(() -> texts.get("grown.nothing"));
    }

    /** The glob pattern that matches the keys with a prefix. */
    private static String pattern(String prefix) {
        return prefix + "*";
    }

    /** One line for each source that could not be read completely. */
    public List<String> gaps(KeyInventory keys) {
        return keys.sources().stream()
                .filter(source -> !source.isComplete())
                .map(source -> texts.get("gap", source.name(), source.problem(), quantities.count(source.keys())))
                .toList();
    }

    /** The progress of the analysis: the current source and the bytes read. */
    public String progress(ReadingProgress.ReadPosition place) {
        return texts.get("reading", place.source(), place.number(), place.total(), quantities.bytes(place.bytes()));
    }

    /** The part of a prefix that a shorter one does not have. */
    public String name(PrefixNode node, PrefixNode in) {
        return node.isRestOf(in)
                ? texts.get("others")
                : node.name().substring(in.name().length());
    }

    public String size(long bytes) {
        return quantities.bytes(bytes);
    }

    /** The memory of a prefix, and the number of its keys. */
    public String amount(PrefixNode node) {
        return texts.get("amount", quantities.bytes(node.bytes()), node.keys());
    }

    /** The full description of a prefix's rectangle: its pattern, keys, bytes and share of its parent. */
    public String prefix(PrefixNode node, PrefixNode in) {
        return texts.get(
                "prefix",
                node.isRestOf(in) ? texts.get("others") : pattern(node.name()),
                quantities.count(node.keys()),
                quantities.bytes(node.bytes()),
                percent(node.bytes(), in.bytes()));
    }

    private static long share(long part, KeyReport of) {
        return percent(part, of.all().bytes());
    }

    private static long percent(long part, long whole) {
        return Math.round(100.0 * part / Math.max(1, whole));
    }
}
