package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** LATENCY and INFO latencystats (latency.c). Its only events are slow commands: this node does not fork. */
public final class LatencyMonitor {
    private static final int MAX_SAMPLES = 160;

    private record Sample(long unixSeconds, long millis) {}

    private static final class Event {
        final Deque<Sample> samples = new ArrayDeque<>();
        long worstMillis;
    }

    private final ServerEnvironment node;
    private final Map<String, Event> events = new TreeMap<>();

    public LatencyMonitor(ServerEnvironment node) {
        this.node = node;
    }

    public List<CommandSpec> specs(Supplier<CommandTable> table) {
        return HelpCommand.withHelp(
                "latency",
                command("latency|latest", this::latest),
                command("latency|history", this::history),
                command("latency|reset", this::reset),
                command("latency|histogram", call -> histograms(call, table.get())),
                command("latency|doctor", call -> call.reply().verbatim(report())));
    }

    /** Records a command's duration. In virtual time the duration is 0 and is not recorded. */
    public void executed(Command command, long nanos) {
        if (nanos > 0 && node.config().get(Directives.LATENCY_TRACKING)) {
            command.countLatency(nanos);
        }
        long millis = nanos / 1_000_000;
        long threshold = millis == 0 ? 0 : node.config().get(Directives.LATENCY_MONITOR_THRESHOLD);
        if (threshold > 0 && millis >= threshold) {
            add(command.spec().is(CommandFlag.FAST) ? "fast-command" : "command", millis);
        }
    }

    /** Adds a sample, keeping only the highest latency of each second. */
    private void add(String name, long millis) {
        Event event = events.computeIfAbsent(name, any -> new Event());
        long second = node.nowMillis() / 1000;
        boolean sameSecond = !event.samples.isEmpty() && event.samples.getLast().unixSeconds() == second;
        event.samples.add(new Sample(
                second, Math.max(millis, sameSecond ? event.samples.removeLast().millis() : 0)));
        event.worstMillis = Math.max(event.worstMillis, millis);
        if (event.samples.size() > MAX_SAMPLES) {
            event.samples.removeFirst();
        }
    }

    private void latest(CommandCall call) {
        ReplyWriter reply = call.reply();
        reply.array(events.size());
        events.forEach((name, event) -> {
            reply.array(4);
            reply.field(name, event.samples.getLast().unixSeconds());
            reply.integer(event.samples.getLast().millis());
            reply.integer(event.worstMillis);
        });
    }

    private void history(CommandCall call) {
        Deque<Sample> samples = events.getOrDefault(Arguments.text(call.args()[2]), new Event()).samples;
        call.reply().array(samples.size());
        for (Sample sample : samples) {
            call.reply().array(2);
            call.reply().integer(sample.unixSeconds());
            call.reply().integer(sample.millis());
        }
    }

    private void reset(CommandCall call) {
        int before = events.size();
        List<String> names = names(call);
        events.keySet().removeIf(name -> names.isEmpty() || names.contains(name));
        call.reply().integer((long) before - events.size());
    }

    private static List<String> names(CommandCall call) {
        return Arrays.stream(call.args(), 2, call.args().length)
                .map(name -> Arguments.lowerCase(name))
                .toList();
    }

    private String report() {
        long threshold = node.config().get(Directives.LATENCY_MONITOR_THRESHOLD);
        if (events.isEmpty()) {
            return threshold == 0
                    ? "Latency monitoring is off. Turn it on with CONFIG SET latency-monitor-threshold <milliseconds>.\n"
                    : "No command took " + threshold + " ms or longer.\n";
        }
        StringBuilder text = new StringBuilder();
        events.forEach((name, event) -> text.append(name + ": " + event.samples.size()
                + " latency spikes. Worst all time event " + event.worstMillis + "ms.\n"));
        return text.append("SLOWLOG GET shows the slow commands.\n").toString();
    }

    private static void histograms(CommandCall call, CommandTable table) {
        List<String> names = names(call);
        Map<String, LatencyHistogram> wanted = measured(table);
        wanted.keySet()
                .removeIf(
                        name -> !names.isEmpty() && !names.contains(name) && !names.contains(name.split("\\|", -1)[0]));
        call.reply().map(wanted.size());
        wanted.forEach((name, histogram) -> {
            call.reply().bulk(name);
            histogram.write(call.reply());
        });
    }

    private static Map<String, LatencyHistogram> measured(CommandTable table) {
        Map<String, LatencyHistogram> found = new TreeMap<>();
        table.supportedWithSubcommands().forEach(command -> {
            if (command.latencies != null) {
                found.put(command.spec().name(), command.latencies);
            }
        });
        return found;
    }

    /** The section {@code latencystats} of INFO. */
    public void info(StringBuilder text, CommandTable table) {
        List<BigDecimal> percents = Arrays.stream(
                        node.config().get(Directives.LATENCY_PERCENTILES).split(" "))
                .filter(word -> word.matches("\\d{1,3}(\\.\\d{1,9})?"))
                .map(word -> new BigDecimal(word).stripTrailingZeros())
                .toList();
        if (percents.isEmpty() || !node.config().get(Directives.LATENCY_TRACKING)) {
            return;
        }
        measured(table)
                .forEach((name, histogram) -> InfoSections.field(
                        text,
                        "latency_percentiles_usec_" + name,
                        percents.stream()
                                .map(percent -> "p" + percent.toPlainString() + "="
                                        + BigDecimal.valueOf(histogram.percentileNanos(percent.doubleValue()), 3))
                                .collect(Collectors.joining(","))));
    }
}
