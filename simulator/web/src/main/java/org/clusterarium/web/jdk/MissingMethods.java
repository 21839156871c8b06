package org.clusterarium.web.jdk;

import java.io.ByteArrayOutputStream;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.ResourceBundle;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Static stand-ins for JDK methods that TeaVM lacks or implements differently. The receiver is the first argument; the rest matches the original. */
public final class MissingMethods {
    private static final int DECIMAL = 10;

    private MissingMethods() {}

    public static void writeBytes(ByteArrayOutputStream out, byte[] bytes) {
        out.write(bytes, 0, bytes.length);
    }

    public static int compareUnsigned(byte[] one, byte[] other) {
        int common = Math.min(one.length, other.length);
        for (int i = 0; i < common; i++) {
            if (one[i] != other[i]) {
                return (one[i] & 0xff) - (other[i] & 0xff);
            }
        }
        return one.length - other.length;
    }

    public static Stream<String> lines(String text) {
        List<String> lines = new ArrayList<>(Arrays.asList(text.split("\r\n|\r|\n", -1)));
        if (lines.getLast().isEmpty()) {
            lines.removeLast();
        }
        return lines.stream();
    }

    public static long parseUnsignedLong(String text) {
        if (text.isEmpty()) {
            throw new NumberFormatException(text);
        }
        long value = 0;
        for (int i = 0; i < text.length(); i++) {
            int digit = Character.digit(text.charAt(i), DECIMAL);
            if (digit < 0 || Long.compareUnsigned(value, Long.divideUnsigned(-1L - digit, DECIMAL)) > 0) {
                throw new NumberFormatException(text);
            }
            value = value * DECIMAL + digit;
        }
        return value;
    }

    /** Returns the map unprotected: the tests on the JVM ensure that simulated code does not modify it. */
    public static <K, V> NavigableMap<K, V> unmodifiableNavigableMap(NavigableMap<K, V> map) {
        return map;
    }

    /** The hash code as the JDK documents it. TeaVM's differs, which would change the hash of a trace. */
    public static int hashCode(BitSet bits) {
        long hash = 1234;
        long word = 0;
        int index = 0;
        for (int bit = bits.nextSetBit(0); bit >= 0; bit = bits.nextSetBit(bit + 1)) {
            if (bit / Long.SIZE != index) {
                hash ^= word * (index + 1);
                word = 0;
                index = bit / Long.SIZE;
            }
            word |= 1L << bit;
        }
        hash ^= word * (index + 1);
        return (int) (hash >> Integer.SIZE ^ hash);
    }

    public static <T> Stream<T> ofNullable(@Nullable T value) {
        return value == null ? Stream.empty() : Stream.of(value);
    }

    /** Replaces TeaVM's {@code distinct}, which forgets the elements it has seen if a later step such as {@code flatMap} pulls them one by one. */
    public static <T> Stream<T> distinct(Stream<T> stream) {
        return new LinkedHashSet<>(stream.toList()).stream();
    }

    public static void log(System.Logger logger, System.Logger.Level level, String text, Object... arguments) {
        // a page has no log
    }

    public static String replaceAll(Matcher matcher, Function<MatchResult, String> replacement) {
        matcher.reset();
        StringBuffer text = new StringBuffer();
        while (matcher.find()) {
            matcher.appendReplacement(text, replacement.apply(matcher));
        }
        return matcher.appendTail(text).toString();
    }

    public static VarHandle byteArrayViewVarHandle(Class<?> view, ByteOrder order) {
        return new VarHandle();
    }

    public static Class<?>[] getPermittedSubclasses(Class<?> type) {
        return Tables.subclasses(type);
    }

    public static boolean isSealed(Class<?> type) {
        return Tables.isSealed(type);
    }

    public static RecordComponent[] getRecordComponents(Class<?> type) {
        return Tables.components(type);
    }

    public static Constructor getConstructor(Class<?> type, Class<?>... parameters) {
        return Tables.constructor(type);
    }

    public static String getPackageName(Class<?> type) {
        return type.getName().substring(0, type.getName().lastIndexOf('.'));
    }

    public static @Nullable Module getModule(Class<?> type) {
        return null;
    }

    public static ResourceBundle getBundle(String name, Locale locale, @Nullable Module module) {
        return new TextBundle(locale.getLanguage().isEmpty() ? name : name + "_" + locale);
    }
}
