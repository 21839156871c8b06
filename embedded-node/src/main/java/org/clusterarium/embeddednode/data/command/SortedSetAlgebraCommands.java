package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.ScoreCollector;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;

/** Union, intersection and difference of sorted sets and sets (zunionInterDiffGenericCommand, t_zset.c). */
final class SortedSetAlgebraCommands {

    private SortedSetAlgebraCommands() {}

    private enum Operation {
        UNION,
        INTER,
        DIFF;

        String command() {
            return "z" + name().toLowerCase(Locale.ROOT);
        }
    }

    static List<CommandSpec> specs() {
        List<CommandSpec> specs = new ArrayList<>();
        for (Operation operation : Operation.values()) {
            String name = operation.command();
            specs.add(command(name, NumKeys.at(1), call -> show(call, operation)));
            specs.add(command(name + "store", NumKeys.withDestination(2), call -> store(call, operation)));
        }
        specs.add(command("zintercard", NumKeys.at(1), SortedSetAlgebraCommands::intercard));
        return specs;
    }

    private static void show(CommandCall call, Operation operation) {
        List<ScoreSource> sources = sources(call, 1, operation.command());
        AlgebraOptions options = new AlgebraOptions(operation != Operation.DIFF, true);
        options.read(call.args(), 2 + sources.size(), sources);
        SortedSetValue result = result(call, operation, sources, options).toSortedSet(false);
        ScoreReplies.open(call.reply(), result.size(), options.withScores());
        result.forEachMember(member -> ScoreReplies.member(call.reply(), member, options.withScores()));
    }

    private static void store(CommandCall call, Operation operation) {
        byte[][] args = call.args();
        List<ScoreSource> sources = sources(call, 2, operation.command() + "store");
        AlgebraOptions options = new AlgebraOptions(operation != Operation.DIFF, false);
        options.read(args, 3 + sources.size(), sources);
        TypedValues.store(
                call, args[1], result(call, operation, sources, options).toSortedSet(true));
    }

    /** The input sets named by {@code numkeys key [key …]} at the given index. */
    private static List<ScoreSource> sources(CommandCall call, int index, String command) {
        byte[][] args = call.args();
        long keys = Arguments.integer(args[index]);
        if (keys < 1) {
            throw new CommandError("ERR at least 1 input key is needed for '" + command + "' command");
        }
        if (keys > args.length - index - 1) {
            throw CommandError.syntax();
        }
        Database db = call.db();
        boolean readOnly = index == 1; // the STORE variants have their destination at index 1
        List<ScoreSource> sources = new ArrayList<>();
        for (int at = index + 1; at <= index + keys; at++) {
            sources.add(ScoreSource.of(readOnly ? db.read(args[at]) : db.find(args[at])));
        }
        return sources;
    }

    private static ScoreCollector result(
            CommandCall call, Operation operation, List<ScoreSource> sources, AlgebraOptions options) {
        ScoreCollector collected = call.keyspace().values().scores();
        if (operation == Operation.DIFF) {
            difference(sources, collected);
            return collected;
        }
        sources.sort(Comparator.comparingInt(ScoreSource::size));
        if (operation == Operation.INTER) {
            intersection(sources, options, (member, score) -> {
                collected.add(member, score);
                return true;
            });
        } else {
            for (ScoreSource source : sources) {
                source.forEach((member, score) -> {
                    collected.merge(member, source.weighted(score), options);
                    return true;
                });
            }
        }
        return collected;
    }

    private static void difference(List<ScoreSource> sources, ScoreCollector collected) {
        List<ScoreSource> others = sources.subList(1, sources.size());
        sources.get(0).forEach((member, score) -> {
            if (others.stream().allMatch(other -> Double.isNaN(other.score(member)))) {
                collected.add(member, score);
            }
            return true;
        });
    }

    /** Visits the members that all sources contain, until the visitor returns false. The sources must be sorted by size. */
    private static void intersection(List<ScoreSource> sources, AlgebraOptions options, ScoreSource.Visitor visitor) {
        ScoreSource smallest = sources.get(0);
        smallest.forEach((member, score) -> {
            double aggregation = smallest.weighted(score);
            for (int at = 1; at < sources.size(); at++) {
                ScoreSource other = sources.get(at);
                double found = other.score(member);
                if (Double.isNaN(found)) {
                    return true;
                }
                aggregation = options.applyAsDouble(aggregation, other.weight() * found);
            }
            return visitor.visit(member, aggregation);
        });
    }

    private static void intercard(CommandCall call) {
        List<ScoreSource> sources = sources(call, 1, "zintercard");
        long limit = SetCommands.limit(call.args(), 2 + sources.size());
        sources.sort(Comparator.comparingInt(ScoreSource::size));
        long[] count = {0};
        intersection(sources, new AlgebraOptions(false, false), (member, score) -> ++count[0] != limit);
        call.reply().integer(count[0]);
    }

    /** {@code [WEIGHTS w [w …]] [AGGREGATE SUM|MIN|MAX] [WITHSCORES]}; as an operator, it aggregates two scores of a member (zunionInterAggregate, t_zset.c). */
    static final class AlgebraOptions implements DoubleBinaryOperator {
        private static final DoubleBinaryOperator SUM = (first, second) -> {
            double sum = first + second;
            return Double.isNaN(sum) ? 0 : sum;
        };
        private static final DoubleBinaryOperator MIN = (first, second) -> second < first ? second : first;
        private static final DoubleBinaryOperator MAX = (first, second) -> second > first ? second : first;

        private final boolean aggregates;
        private final boolean allowsWithScores;
        private DoubleBinaryOperator aggregation = SUM;
        private boolean withScores;

        /**
         * Options of a command.
         *
         * @param aggregates whether it has WEIGHTS and AGGREGATE
         * @param allowsWithScores whether it has WITHSCORES
         */
        AlgebraOptions(boolean aggregates, boolean allowsWithScores) {
            this.aggregates = aggregates;
            this.allowsWithScores = allowsWithScores;
        }

        /** Reads options from that place on and gives the sources their weights; an error reply when they are bad. */
        void read(byte[][] args, int index, List<ScoreSource> sources) {
            int at = index;
            while (at < args.length) {
                int left = args.length - at;
                if (aggregates && left > sources.size() && Arguments.is(args[at], "weights")) {
                    for (ScoreSource source : sources) {
                        source.weight(Arguments.parseDouble(args[++at], "ERR weight value is not a float"));
                    }
                } else if (aggregates && left > 1 && Arguments.is(args[at], "aggregate")) {
                    aggregation = aggregate(args[++at]);
                } else if (allowsWithScores && Arguments.is(args[at], "withscores")) {
                    withScores = true;
                } else {
                    throw CommandError.syntax();
                }
                at++;
            }
        }

        private static DoubleBinaryOperator aggregate(byte[] word) {
            if (Arguments.is(word, "sum")) {
                return SUM;
            }
            if (Arguments.is(word, "min")) {
                return MIN;
            }
            if (Arguments.is(word, "max")) {
                return MAX;
            }
            throw CommandError.syntax();
        }

        boolean withScores() {
            return withScores;
        }

        @Override
        public double applyAsDouble(double first, double second) {
            return aggregation.applyAsDouble(first, second);
        }
    }
}
