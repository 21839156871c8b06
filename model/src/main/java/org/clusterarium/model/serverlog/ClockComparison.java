package org.clusterarium.model.serverlog;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;

/**
 * Estimates clock offsets between servers by comparing when one logs sending a message and another logs receiving it. This also reveals time zones that the logs do
 * not name.
 */
final class ClockComparison {
    /** Clocks that differ by less count as equal, because messages can be delayed this long. */
    private static final long TOLERANCE_MICROS = 100_000;
    /** A smaller offset is not corrected: a busy Sentinel writes its line after the receiver of its command has. */
    private static final long MIN_OFFSET_MICROS = 300_000;
    /** A Sentinel names its connection after the first eight digits of its id. */
    private static final Pattern SENTINEL_CLIENT = Pattern.compile(" name=sentinel-([0-9a-f]{8})-cmd");

    /** No message is under way this long, so a larger difference is that of the clocks. */
    private static final long MAX_DELAY_MICROS = 600_000_000;

    private final Map<LoggedServer, Map<LoggedServer, List<Sample>>> differences = new HashMap<>();

    /**
     * One message between two servers.
     *
     * @param aheadMicros the time in the second server's log minus that in the first's
     * @param isReceivedBySecond whether a delay makes the second clock seem ahead; otherwise it seems behind
     */
    private record Sample(long sentMicros, long aheadMicros, boolean isReceivedBySecond) {
        /** Whether no delay explains the difference: the message arrived before it was sent, or far too late. */
        boolean isProof() {
            long delay = isReceivedBySecond ? aheadMicros : -aheadMicros;
            return delay < 0 || delay > MAX_DELAY_MICROS;
        }
    }

    private ClockComparison() {}

    /** Identifies a message that both its sender and its receivers log. */
    private record Mark(String what, boolean isSender) {
        static final Mark NONE = new Mark("", false);
    }

    /** Returns by how many microseconds each clock is ahead of most others. Servers that share no message with others are missing. */
    static Map<LoggedServer, Long> of(List<LoggedServer> servers, Function<LoggedServer, NodeId> ids) {
        Map<String, Map<LoggedServer, List<Long>>> sent = new HashMap<>();
        Map<String, Map<LoggedServer, List<Long>>> received = new HashMap<>();
        for (LoggedServer server : servers) {
            List<Remark> remarks = server.remarks();
            String id = ids.apply(server).value();
            Map<String, Long> failures = remarks.stream()
                    .filter(remark -> remark.kind() == RemarkKind.AGREED || remark.kind() == RemarkKind.TOLD)
                    .collect(Collectors.groupingBy(Remark::subject, Collectors.counting()));
            for (Remark remark : remarks) {
                Mark mark = mark(remark, id, failures);
                if (!mark.what().isEmpty()) {
                    (mark.isSender() ? sent : received)
                            .computeIfAbsent(mark.what(), none -> new LinkedHashMap<>())
                            .computeIfAbsent(server, none -> new ArrayList<>())
                            .add(remark.micros());
                }
            }
        }
        ClockComparison comparison = new ClockComparison();
        sent.forEach((what, senders) -> received.getOrDefault(what, Map.of())
                .forEach((receiver, times) -> senders.forEach((sender, since) -> {
                    comparison.compare(sender, since, receiver, times);
                })));
        return comparison.offsetsOfAll();
    }

    /** @param failures how often the log marks each node as failed. If two logs differ in that, their lines can be about different failures */
    private static Mark mark(Remark remark, String by, Map<String, Long> failures) {
        return switch (remark.kind()) {
            case AGREED -> new Mark("fail " + by + " " + remark.subject() + " " + failures.get(remark.subject()), true);
            case TOLD ->
                new Mark(
                        "fail " + remark.other() + " " + remark.subject() + " " + failures.get(remark.subject()),
                        false);
            case ELECTION -> new Mark("vote " + by + " " + remark.number(), true);
            case VOTED -> new Mark("vote " + remark.subject() + " " + remark.number(), false);
            case TOLD_TO_LEAD, TOLD_TO_FOLLOW -> {
                Matcher sentinel = SENTINEL_CLIENT.matcher(remark.other());
                yield sentinel.find()
                        ? new Mark(
                                replicaOfMessage(remark.kind() == RemarkKind.TOLD_TO_LEAD, sentinel.group(1), by),
                                false)
                        : Mark.NONE;
            }
            case EVENT -> mark(remark.event(), by);
            default -> Mark.NONE;
        };
    }

    private static Mark mark(ParsedSentinelEvent news, String by) {
        return switch (news.event()) {
            case "+vote-for-leader" ->
                new Mark("leader " + news.rest(), news.rest().startsWith(by));
            // a Sentinel writes these when it has sent REPLICAOF
            case "+failover-state-wait-promotion", "+slave-reconf-sent", "+convert-to-slave", "+fix-slave-config" ->
                news.subject()
                        .map(to -> new Mark(
                                replicaOfMessage(
                                        news.event().endsWith("promotion"),
                                        by,
                                        AddressId.of(to).value()),
                                true))
                        .orElse(Mark.NONE);
            default -> Mark.NONE;
        };
    }

    private static String replicaOfMessage(boolean promotes, String sentinel, String server) {
        return "%s %.8s %s".formatted(promotes ? "lead" : "follow", sentinel, server);
    }

    /** Records the time differences between sending and receiving. A repeated message counts only if both sides logged it equally often. */
    private void compare(LoggedServer sender, List<Long> sent, LoggedServer receiver, List<Long> received) {
        if (sender != receiver && sent.size() == received.size()) {
            for (int i = 0; i < sent.size(); i++) {
                long later = received.get(i) - sent.get(i);
                addSample(sender, receiver, new Sample(sent.get(i), later, true));
                addSample(receiver, sender, new Sample(sent.get(i), -later, false));
            }
        }
    }

    private void addSample(LoggedServer from, LoggedServer to, Sample sample) {
        differences
                .computeIfAbsent(from, none -> new LinkedHashMap<>())
                .computeIfAbsent(to, none -> new ArrayList<>())
                .add(sample);
    }

    private Map<LoggedServer, Long> offsetsOfAll() {
        Map<LoggedServer, Long> ahead = new LinkedHashMap<>();
        for (LoggedServer start : differences.keySet()) {
            if (!ahead.containsKey(start)) {
                Map<LoggedServer, Long> group = offsetsRelativeTo(start);
                long referenceOffset = referenceOffset(group);
                group.forEach((server, micros) -> ahead.put(server, zeroIfNegligible(micros - referenceOffset)));
            }
        }
        return ahead;
    }

    private Map<LoggedServer, Long> offsetsRelativeTo(LoggedServer start) {
        Map<LoggedServer, Long> group = new LinkedHashMap<>(Map.of(start, 0L));
        Queue<LoggedServer> next = new ArrayDeque<>(List.of(start));
        while (!next.isEmpty()) {
            LoggedServer one = next.remove();
            long ahead = group.getOrDefault(one, 0L);
            differences.getOrDefault(one, Map.of()).forEach((other, found) -> {
                if (!group.containsKey(other)) {
                    group.put(other, ahead + offset(found));
                    next.add(other);
                }
            });
        }
        return group;
    }

    /**
     * How far the second clock is ahead: the median of the samples, or 0 if delays could explain it.
     * A single late message proves nothing, because a server that hangs reads its messages late.
     */
    private static long offset(List<Sample> samples) {
        long median = samples.stream()
                .mapToLong(Sample::aheadMicros)
                .sorted()
                .skip(samples.size() / 2)
                .findFirst()
                .orElseThrow();
        List<Sample> agreeing = samples.stream()
                .filter(sample -> Math.abs(sample.aheadMicros() - median) < TOLERANCE_MICROS)
                .toList();
        LongSummaryStatistics sent =
                agreeing.stream().mapToLong(Sample::sentMicros).summaryStatistics();
        boolean isRefuted = samples.stream().anyMatch(sample -> Math.abs(sample.aheadMicros()) < TOLERANCE_MICROS);
        boolean isProven =
                agreeing.stream().anyMatch(Sample::isProof) || sent.getMax() - sent.getMin() > 5 * TOLERANCE_MICROS;
        return isProven && !isRefuted ? zeroIfNegligible(median) : 0;
    }

    private static long zeroIfNegligible(long differenceMicros) {
        return Math.abs(differenceMicros) < MIN_OFFSET_MICROS ? 0 : differenceMicros;
    }

    /** The reference offset: the median of the servers with a known time zone, or of all servers if there are none. */
    private static long referenceOffset(Map<LoggedServer, Long> group) {
        boolean isAnyZoneKnown = group.keySet().stream().anyMatch(server -> server.isUniversal);
        List<Long> sure = group.entrySet().stream()
                .filter(one -> one.getKey().isUniversal || !isAnyZoneKnown)
                .map(Map.Entry::getValue)
                .sorted()
                .toList();
        return sure.get(sure.size() / 2);
    }
}
