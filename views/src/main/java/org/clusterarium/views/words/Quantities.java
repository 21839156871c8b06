package org.clusterarium.views.words;

import java.text.NumberFormat;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.clusterarium.model.preview.MoveRates.Estimate;

/** Formats counts, sizes and durations for display, in the window's language. */
public final class Quantities {
    /** Stands for a figure that is not known. */
    public static final String UNKNOWN = "–";

    private static final long KIB = 1024;
    private static final String[] UNITS = {"KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};

    private final NumberFormat whole;
    private final Locale locale;

    public Quantities(Locale locale) {
        this.locale = locale;
        whole = NumberFormat.getIntegerInstance(locale);
    }

    /** Formats a count with the language's digit grouping, e.g. {@code 41,238}. */
    public String count(long value) {
        return whole.format(value);
    }

    /** Formats a rounded count; a dash for NaN. */
    public String count(double value) {
        return Double.isNaN(value) ? UNKNOWN : count(Math.round(value));
    }

    /** Thousands and millions with two or three digits, e.g. {@code 4.1k}, {@code 41k}. */
    public String brief(long value) {
        long size = Math.abs(value);
        if (size < 1_000) {
            return Long.toString(value);
        }
        // from here on, thousands would be rounded to 1,000k
        boolean isMillions = size >= 999_500;
        double scaled = isMillions ? value / 1e6 : value / 1e3;
        return (Math.abs(scaled) < 10 ? tenths(scaled) : count(scaled)) + (isMillions ? "M" : "k");
    }

    /** Formats a size in the largest fitting binary unit, e.g. {@code 1.4 MiB}. */
    public String bytes(long bytes) {
        if (Math.abs(bytes) < KIB) {
            return bytes + " B";
        }
        double value = bytes;
        int unit = -1;
        // prefer the next unit to four digits
        while (Math.abs(value) >= 1_000 && unit < UNITS.length - 1) {
            value /= KIB;
            unit++;
        }
        return tenths(value) + " " + UNITS[unit];
    }

    /** Rounds first, because the formatter of the web page rounds a half to the even digit, and that of the JVM rounds it up. */
    private String tenths(double value) {
        return String.format(locale, "%.1f", Math.round(value * 10) / 10.0);
    }

    /** A round number in few letters, e.g. {@code 20}, {@code 1.5k}, {@code 2M}. */
    public String round(long value) {
        return round(value, 1_000, "kMGT");
    }

    /** A round number of bytes in few letters, e.g. {@code 200K} for 200 KiB. */
    public String roundBytes(long bytes) {
        return round(bytes, KIB, "KMGTP");
    }

    private String round(long value, long thousand, String units) {
        double scaled = value;
        int unit = -1;
        while (scaled >= thousand && unit < units.length() - 1) {
            scaled /= thousand;
            unit++;
        }
        double tenths = Math.rint(scaled * 10) / 10;
        String number = String.format(locale, tenths == Math.rint(tenths) ? "%.0f" : "%.1f", tenths);
        return unit < 0 ? number : number + units.charAt(unit);
    }

    /** Seconds with two decimals, e.g. {@code 5.88 s}. */
    public String seconds(long micros) {
        return String.format(locale, "%.2f s", micros / 1_000_000.0);
    }

    /** Seconds with one decimal, for values that keep changing, e.g. {@code 4.2 s}. */
    public String roughSeconds(long micros) {
        return String.format(locale, "%.1f s", micros / 1_000_000.0);
    }

    /** Milliseconds below a second, seconds above, e.g. {@code 528 ms}. */
    public String millis(long micros) {
        return micros < 1_000_000 ? Math.round(micros / 1_000.0) + " ms" : seconds(micros);
    }

    /** Formats a duration as {@link #millis} does, but in microseconds below a millisecond, such as {@code 85 µs}. */
    public String micros(long micros) {
        return micros < 1_000 ? micros + " µs" : millis(micros);
    }

    /** Formats a rate with one decimal, e.g. {@code 118.4}. */
    public String rate(double perSecond) {
        return Double.isNaN(perSecond) ? count(perSecond) : String.format(locale, "%,.1f", perSecond);
    }

    /** An estimated time, e.g. {@code 12 s}, or {@code 1–10 s} where it is a range. */
    public String duration(Estimate time) {
        if (!time.isRange()) {
            return duration(time.maxMillis());
        }

        String min = wholeDuration(time.minMillis());
        String max = wholeDuration(time.maxMillis());
        if (min.equals(max)) {
            return max;
        }
        int unit = min.lastIndexOf(' ');
        return (max.endsWith(min.substring(unit)) ? min.substring(0, unit) : min) + "–" + max;
    }

    /** Tenths of a second would suggest more precision than an estimate has. */
    private String wholeDuration(long millis) {
        return millis < 9_950 ? Math.round(millis / 1e3) + " s" : duration(millis);
    }

    /** An estimated time in its largest unit, e.g. {@code < 0.1 s}, {@code 0.4 s}, {@code 12 s}, {@code 3 min}, {@code 2 h}. */
    public String duration(long millis) {
        double seconds = millis / 1_000.0;
        if (seconds < 0.05) {
            // never show 0.0 s
            return String.format(locale, "< %.1f s", 0.1);
        }
        if (seconds < 9.95) {
            return String.format(locale, "%.1f s", seconds);
        }
        if (seconds < 119.5) {
            return Math.round(seconds) + " s";
        }
        double minutes = seconds / 60;
        return minutes < 119.5 ? Math.round(minutes) + " min" : Math.round(minutes / 60) + " h";
    }

    /** Formats a time of day to the second, such as {@code 18:39:07}, in every language. */
    public static DateTimeFormatter timeOfDay(ZoneId zone) {
        return DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(zone);
    }
}
