package org.clusterarium.views.slotmap;

import java.util.Locale;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** Formats slot readings (keys, bytes, traffic) as text. */
final class HeatWords {
    private final Messages messages;
    private final Quantities quantities;

    HeatWords(Messages messages) {
        this.messages = messages;
        quantities = new Quantities(messages.locale());
    }

    /** The key of a text about a measure, e.g. {@code heat.name.keys}. */
    static String key(String prefix, Measure measure) {
        return prefix + "." + measure.name().toLowerCase(Locale.ROOT);
    }

    /** A bound in few letters, e.g. {@code 20}, {@code 2M}. */
    String bound(Measure measure, long bound) {
        return measure == Measure.KEYS ? quantities.round(bound) : quantities.roundBytes(bound);
    }

    /** Formats an amount with its unit, e.g. {@code 20 keys}, {@code 2.0 MiB}, {@code 12.3 KiB/s}. */
    String amount(Measure measure, long amount) {
        String figure = measure == Measure.KEYS ? quantities.count(amount) : quantities.bytes(amount);
        return messages.get(key("heat.amount", measure), amount, figure);
    }

    /** What a slot holds and when that was measured. */
    String slot(SlotReadings readings, int slot, long nowMicros) {
        if (readings.value(slot) == SlotReadings.UNKNOWN) {
            return messages.get("heat.slot.unknown");
        }
        String amount = amount(readings.measure(), readings.value(slot));
        String age = quantities.duration(Math.max(0, nowMicros - readings.takenMicros(slot)) / 1_000);
        return messages.get(readings.isEstimate() ? "heat.slot.estimate" : "heat.slot", amount, age);
    }
}
