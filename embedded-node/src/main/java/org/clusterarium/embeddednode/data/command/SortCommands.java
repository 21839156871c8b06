package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.ListValue;
import org.clusterarium.embeddednode.data.keyspace.SetValue;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.clusterarium.embeddednode.resp.DoubleText;
import org.jspecify.annotations.Nullable;

/** SORT and SORT_RO (sort.c). Letters are compared as bytes, as in the locale C. */
final class SortCommands {
    private final NodeEnvironment node;

    SortCommands(NodeEnvironment node) {
        this.node = node;
    }

    List<CommandSpec> specs() {
        return List.of(
                command("sort", SortRequest::keys, call -> sort(call, false)),
                command("sort_ro", call -> sort(call, true)));
    }

    /**
     * An element with its sort key.
     *
     * @param weight the numeric sort key; 0 if there is none
     * @param text the sort key as text; null if the key that BY names is missing
     */
    private record Item(byte[] element, double weight, byte @Nullable [] text) {}

    private void sort(CommandCall call, boolean readOnly) {
        SortRequest request = SortRequest.of(node, call, readOnly);
        Database db = call.db();
        Entry entry = db.read(call.args()[1]);
        boolean isSet = entry != null && entry.value() instanceof SetValue;
        boolean needsStableOrder = request.destination != null || call.client().scriptCaller != null;
        if (request.keepsOrder() && isSet && needsStableOrder) {
            // Sorts in spite of BY nosort: a set has no defined order, but STORE and scripts must be deterministic.
            request.by = null;
            request.alphabetically = true;
        }
        List<byte[]> elements = elements(entry, request);
        if (!request.keepsOrder()) {
            elements = sorted(db, elements, request);
        }
        int from = (int) Math.min(Math.max(request.offset, 0), elements.size());
        int count = (int) Math.min(request.count < 0 ? elements.size() : request.count, elements.size() - from);
        List<byte @Nullable []> output = output(db, elements.subList(from, from + count), request);
        if (request.destination == null) {
            call.reply().array(output, call.reply()::bulkOrNull);
        } else {
            store(call, request.destination, output);
        }
    }

    private static List<byte[]> elements(@Nullable Entry entry, SortRequest request) {
        List<byte[]> elements = new ArrayList<>();
        if (entry == null) {
            return elements;
        }
        if (entry.value() instanceof ListValue list) {
            list.forEach(elements::add);
        } else if (entry.value() instanceof SetValue set) {
            set.forEachMember(elements::add);
        } else if (entry.value() instanceof SortedSetValue sortedSet) {
            sortedSet.toTable();
            sortedSet.forEachMember(member -> elements.add(member.key()));
        } else {
            throw CommandError.wrongType();
        }
        if (request.keepsOrder() && request.descending && !(entry.value() instanceof SetValue)) {
            Collections.reverse(elements);
        }
        return elements;
    }

    private static List<byte[]> sorted(Database db, List<byte[]> elements, SortRequest request) {
        SortPattern pattern = request.by == null ? null : new SortPattern(request.by);
        List<Item> items = new ArrayList<>();
        boolean unreadable = false;
        for (byte[] element : elements) {
            byte[] text = pattern == null ? element : pattern.value(db, element);
            double weight = text == null || request.alphabetically ? 0 : DoubleText.lenientInRange(text);
            unreadable |= Double.isNaN(weight);
            items.add(new Item(element, weight, text));
        }
        if (unreadable) {
            throw new CommandError("ERR One or more scores can't be converted into double");
        }
        // Adding 0.0 turns -0.0 into 0.0, so that the two compare as equal.
        Comparator<Item> order = request.alphabetically
                ? Comparator.comparing(Item::text, Comparator.nullsFirst(Arrays::compareUnsigned))
                : Comparator.comparingDouble((Item item) -> item.weight() + 0.0)
                        .thenComparing(Item::element, Arrays::compareUnsigned);
        items.sort(request.descending ? order.reversed() : order);
        return items.stream().map(Item::element).toList();
    }

    private static List<byte @Nullable []> output(Database db, List<byte[]> elements, SortRequest request) {
        List<byte @Nullable []> output = new ArrayList<>();
        List<SortPattern> gets = request.gets.stream().map(SortPattern::new).toList();
        for (byte[] element : elements) {
            if (gets.isEmpty()) {
                output.add(element);
            }
            gets.forEach(get -> output.add(get.value(db, element)));
        }
        return output;
    }

    private void store(CommandCall call, byte[] destination, List<byte @Nullable []> output) {
        ListValue list = call.keyspace().values().list();
        for (byte[] value : output) {
            list.addLast(value == null ? new byte[0] : value);
        }
        TypedValues.store(call, destination, list);
    }

    /** A pattern of SORT such as {@code weight_*}, {@code object_*->field} or {@code #} (lookupKeyByPattern, sort.c). */
    private static final class SortPattern {
        private final byte[] pattern;
        private final int star;
        /** The index of the {@code ->} before a hash field; the length of the pattern if it names no field. */
        private final int keyEnd;

        SortPattern(byte[] pattern) {
            this.pattern = pattern;
            this.star = indexOf(pattern, '*', 0);
            int arrow = star < 0 ? -1 : indexOf(pattern, '-', star + 1);
            while (arrow >= 0 && (arrow + 1 >= pattern.length || pattern[arrow + 1] != '>')) {
                arrow = indexOf(pattern, '-', arrow + 1);
            }
            this.keyEnd = arrow >= 0 && arrow + 2 < pattern.length ? arrow : pattern.length;
        }

        private static int indexOf(byte[] bytes, char letter, int from) {
            for (int at = from; at < bytes.length; at++) {
                if (bytes[at] == letter) {
                    return at;
                }
            }
            return -1;
        }

        /** The string of the key, or the field, that the pattern makes of an element; the element itself for {@code #}; null when there is none. */
        byte @Nullable [] value(Database db, byte[] element) {
            if (pattern.length == 1 && pattern[0] == '#') {
                return element;
            }
            if (star < 0) {
                return null;
            }
            ByteArrayOutputStream key = new ByteArrayOutputStream();
            key.write(pattern, 0, star);
            key.write(element, 0, element.length);
            key.write(pattern, star + 1, keyEnd - star - 1);
            Entry entry = db.read(key.toByteArray());
            if (entry == null) {
                return null;
            }
            if (keyEnd < pattern.length) {
                byte[] field = Arrays.copyOfRange(pattern, keyEnd + 2, pattern.length);
                return entry.value() instanceof HashValue hash ? hash.get(field) : null;
            }
            return entry.value() instanceof StringValue text ? text.bytes() : null;
        }
    }
}
