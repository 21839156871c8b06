package org.clusterarium.embeddednode.lua;

import java.util.HexFormat;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntBinaryOperator;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The libraries {@code math} and {@code bit}. StrictMath gives the same results on every machine. */
final class MathLibrary {
    /** The multiplier of {@code lrand48}. Redis has its own copy of this generator, so that a seed gives the same numbers everywhere (rand.c). */
    private static final long FACTOR = 0x5DEECE66DL;

    private static final long MASK = (1L << 48) - 1;
    private static final int LOW_BITS = 0x330E;

    /** Adding it leaves the lowest 32 bits of a whole number in the lowest bits of the double. */
    private static final double TO_BITS = 0x1.8p52;

    private long seed = 0x1234ABCD330EL;

    Table math(Interpreter lua) {
        Table math = lua.table()
                .with("pi", LuaValue.valueOf(Math.PI))
                .with("huge", LuaValue.valueOf(Double.POSITIVE_INFINITY))
                .with("atan2", args -> LuaValue.valueOf(StrictMath.atan2(args.number(1), args.number(2))))
                .with("fmod", args -> LuaValue.valueOf(args.number(1) % args.number(2)))
                .with("mod", args -> LuaValue.valueOf(args.number(1) % args.number(2)))
                .with("pow", args -> LuaValue.valueOf(StrictMath.pow(args.number(1), args.number(2))))
                .with("ldexp", args -> LuaValue.valueOf(Math.scalb(args.number(1), args.integer(2))))
                .with("frexp", MathLibrary::fractionAndExponent)
                .with("modf", MathLibrary::wholeAndFraction)
                .with("max", args -> extreme(args, 1))
                .with("min", args -> extreme(args, -1))
                .with("random", this::random)
                .with("randomseed", this::seed);
        unary(math, "abs", Math::abs);
        unary(math, "acos", StrictMath::acos);
        unary(math, "asin", StrictMath::asin);
        unary(math, "atan", StrictMath::atan);
        unary(math, "ceil", Math::ceil);
        unary(math, "cos", StrictMath::cos);
        unary(math, "cosh", StrictMath::cosh);
        unary(math, "deg", x -> x / (Math.PI / 180));
        unary(math, "exp", StrictMath::exp);
        unary(math, "floor", Math::floor);
        unary(math, "log", StrictMath::log);
        unary(math, "log10", StrictMath::log10);
        unary(math, "rad", x -> x * (Math.PI / 180));
        unary(math, "sin", StrictMath::sin);
        unary(math, "sinh", StrictMath::sinh);
        unary(math, "sqrt", Math::sqrt);
        unary(math, "tan", StrictMath::tan);
        unary(math, "tanh", StrictMath::tanh);
        return math;
    }

    private static void unary(Table library, String name, DoubleUnaryOperator function) {
        library.with(name, args -> LuaValue.valueOf(function.applyAsDouble(args.number(1))));
    }

    private static Varargs extreme(Args args, int sign) {
        double found = args.number(1);
        for (int i = 2; i <= args.count(); i++) {
            found = sign * args.number(i) > sign * found ? args.number(i) : found;
        }
        return LuaValue.valueOf(found);
    }

    private static Varargs fractionAndExponent(Args args) {
        double number = args.number(1);
        int exponent = number == 0 || !Double.isFinite(number) ? 0 : Math.getExponent(number) + 1;
        return LuaValue.varargsOf(LuaValue.valueOf(Math.scalb(number, -exponent)), LuaValue.valueOf(exponent));
    }

    private static Varargs wholeAndFraction(Args args) {
        double number = args.number(1);
        double fraction = Double.isInfinite(number) ? 0 : number % 1;
        return LuaValue.varargsOf(LuaValue.valueOf(number - fraction), LuaValue.valueOf(fraction));
    }

    private Varargs seed(Args args) {
        seed = Integer.toUnsignedLong(args.integer(1)) << 16 | LOW_BITS;
        return LuaValue.NONE;
    }

    private Varargs random(Args args) {
        seed = (seed * FACTOR + 11) & MASK;
        double drawn = (double) ((seed >>> 17) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
        if (args.count() == 0) {
            return LuaValue.valueOf(drawn);
        } else if (args.count() > 2) {
            throw args.error("wrong number of arguments");
        }
        double lowest = args.count() == 1 ? 1 : args.integer(1);
        double highest = args.integer(args.count());
        args.check(lowest <= highest, args.count(), "interval is empty");
        return LuaValue.valueOf(Math.floor(drawn * (highest - lowest + 1)) + lowest);
    }

    static Table bit(Interpreter lua) {
        return lua.table()
                .with("tobit", args -> LuaValue.valueOf(bits(args, 1)))
                .with("bnot", args -> LuaValue.valueOf(~bits(args, 1)))
                .with("bswap", args -> LuaValue.valueOf(Integer.reverseBytes(bits(args, 1))))
                .with("band", args -> fold(args, args.count(), (x, y) -> x & y))
                .with("bor", args -> fold(args, args.count(), (x, y) -> x | y))
                .with("bxor", args -> fold(args, args.count(), (x, y) -> x ^ y))
                .with("lshift", args -> fold(args, 2, (x, y) -> x << y))
                .with("rshift", args -> fold(args, 2, (x, y) -> x >>> y))
                .with("arshift", args -> fold(args, 2, (x, y) -> x >> y))
                .with("rol", args -> fold(args, 2, Integer::rotateLeft))
                .with("ror", args -> fold(args, 2, Integer::rotateRight))
                .with("tohex", MathLibrary::toHex);
    }

    private static int bits(Args args, int at) {
        return (int) Double.doubleToLongBits(args.number(at) + TO_BITS);
    }

    private static Varargs fold(Args args, int count, IntBinaryOperator operator) {
        int result = bits(args, 1);
        for (int i = 2; i <= count; i++) {
            result = operator.applyAsInt(result, bits(args, i));
        }
        return LuaValue.valueOf(result);
    }

    private static Varargs toHex(Args args) {
        String digits = HexFormat.of().toHexDigits(bits(args, 1));
        long wanted = args.count() < 2 ? digits.length() : bits(args, 2);
        digits = digits.substring((int) Math.max(0, digits.length() - Math.abs(wanted)));
        return args.lua.string(wanted < 0 ? digits.toUpperCase(Locale.ROOT) : digits);
    }
}
