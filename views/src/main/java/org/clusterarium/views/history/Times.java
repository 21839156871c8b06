package org.clusterarium.views.history;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.history.Period;

/** Converts between microseconds of Unix time and calendar times. */
final class Times {
    private static final Pattern TYPED =
            Pattern.compile("(?:(\\d{4})-(\\d\\d?)-(\\d\\d?)[ T]+)?(\\d\\d?):(\\d\\d)(?::(\\d\\d))?");

    private Times() {}

    static ZonedDateTime at(long micros, ZoneId zone) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).atZone(zone);
    }

    static long micros(ZonedDateTime time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time.toInstant());
    }

    /** The day, if the period goes from one midnight to the next. */
    static Optional<LocalDate> wholeDay(Period period, ZoneId zone) {
        return Optional.of(at(period.fromMicros(), zone).toLocalDate())
                .filter(day -> micros(day.atStartOfDay(zone)) == period.fromMicros()
                        && micros(day.plusDays(1).atStartOfDay(zone)) == period.toMicros());
    }

    /** Reads {@code 2026-03-01 01:54:16}. Seconds are optional. Without a date, it means the most recent occurrence of that time of day. */
    static Optional<Long> parse(String text, long nowMicros, ZoneId zone) {
        Matcher parts = TYPED.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        IntUnaryOperator number = group -> parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
        try {
            LocalTime time = LocalTime.of(number.applyAsInt(4), number.applyAsInt(5), number.applyAsInt(6));
            if (parts.group(1) != null) {
                LocalDate day = LocalDate.of(number.applyAsInt(1), number.applyAsInt(2), number.applyAsInt(3));
                return Optional.of(micros(day.atTime(time).atZone(zone)));
            }
            ZonedDateTime today = at(nowMicros, zone).with(time);
            return Optional.of(micros(micros(today) <= nowMicros ? today : today.minusDays(1)));
        } catch (java.time.DateTimeException | ArithmeticException noSuchTime) {
            return Optional.empty();
        }
    }
}
