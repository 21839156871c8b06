package org.clusterarium.model.serverlog;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Year;

/**
 * Parses the timestamps of servers and log collectors: {@code 22 Dec 2026 17:06:03.258}, the same without a year, {@code Dec 22 17:06:03},
 * {@code 2026-12-22T17:06:03.258+01:00} and milliseconds. One instance is reused, because a log has millions of them. Not thread-safe.
 */
final class TimestampParser {
    private static final long DAY_MICROS = 86_400_000_000L;
    private static final long SECOND_MICROS = 1_000_000;
    private static final int MILLIS_DIGITS = 13;
    private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";

    private final LocalDate latest;
    private boolean hasGuessedYear;
    private String text = "";
    private int at;
    private long micros;
    private boolean isUniversal;
    private int lastDate;
    private long lastDateMicros;

    /** @param writtenMicros when the log was last written. A date without a year is the last such date up to then */
    TimestampParser(long writtenMicros) {
        // the server's zone may be a day ahead
        latest = LocalDate.ofEpochDay(Math.floorDiv(writtenMicros, DAY_MICROS) + 1);
    }

    /** Whether a timestamp so far had no year. */
    boolean hasGuessedYear() {
        return hasGuessedYear;
    }

    /** Parses a timestamp at this index and returns whether there is one. If so, the other methods return its details. */
    boolean read(String line, int from) {
        text = line;
        at = from;
        if (digitsAt(from) == MILLIS_DIGITS) {
            micros = number(MILLIS_DIGITS) * 1_000;
            isUniversal = true;
            return true;
        }
        return switch (digitsAt(from)) {
            case 0 -> readSyslogFormat();
            case 4 -> readIso8601();
            default -> readRedisFormat();
        };
    }

    /** Microseconds since 1970, of universal time if {@link #isUniversal}, else of the server's own zone. */
    long micros() {
        return micros;
    }

    /** Whether the text says how far the server's zone is from universal time. */
    boolean isUniversal() {
        return isUniversal;
    }

    /** The index after the timestamp. */
    int end() {
        return at;
    }

    /** {@code 22 Dec 2026 17:06:03.258} in the zone of the server. Redis before 5.0 writes no year. */
    private boolean readRedisFormat() {
        int day = (int) number(2);
        at++;
        int month = readMonth();
        if (digitsAt(at) != 4) {
            return readClockWithoutYear(month, day);
        }
        int year = (int) number(4);
        at++;
        isUniversal = false;
        return month > 0 && day > 0 && year > 0 && readClock(date(year, month, day));
    }

    /** {@code Dec 22 17:06:03} in the zone of the host. A day of one digit has a second space before it. */
    private boolean readSyslogFormat() {
        int month = readMonth();
        at += charAt(at) == ' ' ? 1 : 0;
        int day = (int) number(2);
        at++;
        return readClockWithoutYear(month, day);
    }

    /** Reads three letters and a space. Returns 1 to 12, or 0 if they are no month. */
    private int readMonth() {
        int index = at + 3 < text.length() ? MONTHS.indexOf(text.substring(at, at + 3)) : -1;
        at += 4;
        return index % 3 == 0 ? index / 3 + 1 : 0;
    }

    private boolean readClockWithoutYear(int month, int day) {
        boolean isLastYear = month * 32 + day > latest.getMonthValue() * 32 + latest.getDayOfMonth();
        int year = latest.getYear() - (isLastYear ? 1 : 0);
        while (month == 2 && day == 29 && !Year.isLeap(year)) {
            year--;
        }
        isUniversal = false;
        boolean isTime = month > 0 && day > 0 && readClock(date(year, month, day));
        hasGuessedYear |= isTime;
        return isTime;
    }

    /** ISO 8601. */
    private boolean readIso8601() {
        int year = (int) number(4);
        at++;
        int month = (int) number(2);
        at++;
        int day = (int) number(2);
        at++;
        if (month == 0 || day == 0 || !readClock(date(year, month, day))) {
            return false;
        }
        char zone = charAt(at);
        isUniversal = zone == 'Z' || zone == '+' || zone == '-';
        if (zone == 'Z') {
            at++;
        } else if (isUniversal) {
            at++;
            long minutes = number(2) * 60;
            at += charAt(at) == ':' ? 1 : 0;
            minutes += number(2);
            micros -= (zone == '-' ? -minutes : minutes) * 60 * SECOND_MICROS;
        }
        return true;
    }

    /** {@code 17:06:03.258}, with as many digits as there are. */
    private boolean readClock(long dateMicros) {
        if (charAt(at + 2) != ':' || charAt(at + 5) != ':') {
            return false;
        }
        long seconds = number(2) * 3600;
        at++;
        seconds += number(2) * 60;
        at++;
        seconds += number(2);
        micros = dateMicros + seconds * SECOND_MICROS;
        if (charAt(at) == '.' || charAt(at) == ',') {
            at++;
            for (long unit = SECOND_MICROS / 10; isDigit(at); unit /= 10) {
                micros += (text.charAt(at) - '0') * unit;
                at++;
            }
        }
        return true;
    }

    private long date(int year, int month, int day) {
        int date = (year * 13 + month) * 32 + day;
        if (date != lastDate) {
            try {
                lastDateMicros = LocalDate.of(year, month, day).toEpochDay() * DAY_MICROS;
                lastDate = date;
            } catch (DateTimeException e) {
                return 0;
            }
        }
        return lastDateMicros;
    }

    /** Reads at most so many digits; 0 if there are none. */
    private long number(int maxDigits) {
        long value = 0;
        for (int end = at + maxDigits; at < end && isDigit(at); at++) {
            value = value * 10 + text.charAt(at) - '0';
        }
        return value;
    }

    private int digitsAt(int from) {
        int end = from;
        while (isDigit(end)) {
            end++;
        }
        return end - from;
    }

    private boolean isDigit(int index) {
        char one = charAt(index);
        return one >= '0' && one <= '9';
    }

    private char charAt(int index) {
        return index < text.length() ? text.charAt(index) : ' ';
    }
}
