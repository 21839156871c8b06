package org.clusterarium.embeddednode.lua;

import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code table} of Lua 5.1 (ltablib.c). */
final class TableLibrary {
    private TableLibrary() {}

    static Table of(Interpreter lua) {
        return lua.table()
                .with("concat", TableLibrary::concat)
                .with("foreach", TableLibrary::forEach)
                .with("foreachi", TableLibrary::forEachItem)
                .with("getn", args -> LuaValue.valueOf(args.table(1).border()))
                .with("insert", TableLibrary::insert)
                .with("maxn", TableLibrary::highestKey)
                .with("remove", TableLibrary::remove)
                .with("sort", args -> new Sorting(args).sort());
    }

    private static Varargs concat(Args args) {
        LuaString separator = args.get(2).isnil() ? LuaValue.EMPTYSTRING : args.string(2);
        Table table = args.table(1);
        int last = args.integer(4, table.border());
        Text joined = new Text(args.lua);
        for (long i = args.integer(3, 1); i <= last; i++) {
            args.lua.meter.work(1);
            LuaValue item = table.rawget((int) i);
            LuaString text = Values.asString(item);
            if (text == null) {
                throw args.error("invalid value (" + item.typename() + ") at index " + i + " in table for 'concat'");
            }
            joined.add(text).add(i < last ? separator : LuaValue.EMPTYSTRING);
        }
        return joined.string();
    }

    private static Varargs forEach(Args args) {
        Table table = args.table(1);
        LuaValue visitor = args.function(2);
        LuaValue result = Values.NIL;
        Varargs entry = table.nextEntry(Values.NIL, args.lua.meter);
        while (result.isnil() && !entry.arg1().isnil()) {
            result = args.lua.call(visitor, entry.arg1(), entry.arg(2)).arg1();
            entry = table.nextEntry(entry.arg1(), args.lua.meter);
        }
        return result;
    }

    private static Varargs forEachItem(Args args) {
        Table table = args.table(1);
        LuaValue visitor = args.function(2);
        LuaValue result = Values.NIL;
        for (int i = 1, count = table.border(); i <= count && result.isnil(); i++) {
            result =
                    args.lua.call(visitor, LuaValue.valueOf(i), table.rawget(i)).arg1();
        }
        return result;
    }

    private static Varargs highestKey(Args args) {
        double[] highest = {0};
        args.table(1).forEach((key, value) -> {
            args.lua.meter.work(1);
            highest[0] = Math.max(highest[0], key instanceof LuaNumber ? key.todouble() : 0);
        });
        return LuaValue.valueOf(highest[0]);
    }

    private static Varargs insert(Args args) {
        Table table = args.writableTable(1);
        if (args.count() != 2 && args.count() != 3) {
            throw args.error("wrong number of arguments to 'insert'");
        }
        int end = table.border() + 1;
        int position = args.count() == 2 ? end : args.integer(2);
        for (int i = end; i > position; i--) {
            args.lua.meter.work(1);
            table.rawset(i, table.rawget(i - 1));
        }
        args.lua.operators.store(table, LuaValue.valueOf(position), args.get(args.count()));
        return LuaValue.NONE;
    }

    private static Varargs remove(Args args) {
        Table table = args.writableTable(1);
        int last = table.border();
        int position = args.integer(2, last);
        if (position < 1 || position > last) {
            return LuaValue.NONE;
        }
        LuaValue removed = table.rawget(position);
        for (int i = position; i < last; i++) {
            args.lua.meter.work(1);
            table.rawset(i, table.rawget(i + 1));
        }
        table.rawset(last, Values.NIL);

        return removed;
    }

    /** The quicksort of Lua 5.1. It is not stable, so another algorithm would put equal items in another order. */
    private static final class Sorting {
        private final Args args;
        private final Table table;
        private final LuaValue order;

        Sorting(Args args) {
            this.args = args;
            this.table = args.writableTable(1);
            this.order = args.get(2).isnil() ? Values.NIL : args.function(2);
        }

        Varargs sort() {
            sort(1, table.border());
            return LuaValue.NONE;
        }

        private void sort(int from, int to) {
            int low = from;
            int high = to;
            while (low < high) {
                int middle = (low + high) >>> 1;
                orderThree(low, middle, high);
                if (high - low <= 2) {
                    return;
                }
                int pivot = partition(low, middle, high);
                if (pivot - low < high - pivot) {
                    sort(low, pivot - 1);
                    low = pivot + 1;
                } else {
                    sort(pivot + 1, high);
                    high = pivot - 1;
                }
            }
        }

        private void orderThree(int low, int middle, int high) {
            if (less(table.rawget(high), table.rawget(low))) {
                swap(low, high);
            }
            if (middle > low && less(table.rawget(middle), table.rawget(low))) {
                swap(middle, low);
            } else if (middle > low && less(table.rawget(high), table.rawget(middle))) {
                swap(middle, high);
            }
        }

        private int partition(int low, int middle, int high) {
            LuaValue pivot = table.rawget(middle);
            swap(middle, high - 1);
            int up = low;
            int down = high - 1;
            while (true) {
                while (less(table.rawget(++up), pivot)) {
                    require(up <= high);
                }
                while (less(pivot, table.rawget(--down))) {
                    require(down >= low);
                }
                if (down < up) {
                    swap(high - 1, up);
                    return up;
                }
                swap(up, down);
            }
        }

        private void require(boolean inRange) {
            if (!inRange) {
                throw args.error("invalid order function for sorting");
            }
        }

        private boolean less(LuaValue left, LuaValue right) {
            args.lua.meter.work(1);
            return order.isnil()
                    ? args.lua.operators.less(left, right, false)
                    : args.lua.call(order, left, right).arg1().toboolean();
        }

        private void swap(int one, int other) {
            LuaValue first = table.rawget(one);
            table.rawset(one, table.rawget(other));
            table.rawset(other, first);
        }
    }
}
