package org.clusterarium.views.words;

import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import org.clusterarium.model.serverlog.LogGap;
import org.clusterarium.model.text.InputLimit;

/** Describes the gaps in a set of server logs, such as missing logs, unknown slots or skewed clocks. */
public final class LogGapWords {
    private static final int MAX_NAMED = 5;

    private final Messages messages;
    private final Quantities quantities;
    private final ZoneId zone;

    /** @param zone the time zone that was assumed for timestamps without one */
    public LogGapWords(Locale language, ZoneId zone) {
        messages = Messages.of(LogGapWords.class, "LogGap", language);
        quantities = new Quantities(language);
        this.zone = zone;
    }

    public String of(LogGap gap) {
        return switch (gap) {
            case LogGap.FileMissing(var file) -> messages.get("fileMissing", file);
            case LogGap.FileUnreadable(var file, var reason) -> messages.get("fileUnreadable", file, reason);
            case LogGap.FileDamaged(var file) -> messages.get("fileDamaged", file);
            case LogGap.LineTooLong(var file, var line) ->
                messages.get("lineTooLong", file + ":" + line, InputLimit.LINE.count());
            case LogGap.FileForeign(var file) -> messages.get("fileForeign", file);
            case LogGap.ServersUnnamed(var file) -> messages.get("serversUnnamed", file);
            case LogGap.NodeLineBroken(var line) -> messages.get("nodeLineBroken", line.file() + ":" + line.line());
            case LogGap.NoLog missing ->
                messages.get(missing.servers().size() == 1 ? "noLog" : "noLog.many", names(missing.servers()));
            case LogGap.NotUnderstood unknown ->
                messages.get(
                        "notUnderstood",
                        unknown.count(),
                        unknown.first().file() + ":" + unknown.first().line());
            case LogGap.RemovalAssumed(var server, var line) ->
                messages.get("removalAssumed", server, line.file() + ":" + line.line());
            case LogGap.YearAssumed() -> messages.get("yearAssumed");
            case LogGap.NoSlots() -> messages.get("noSlots");
            case LogGap.ZoneAssumed assumed -> messages.get("zoneAssumed", zone.getId());
            case LogGap.ClockAhead ahead ->
                messages.get(
                        ahead.micros() > 0 ? "clockAhead" : "clockBehind",
                        ahead.server(),
                        quantities.duration(Math.abs(ahead.micros()) / 1_000));
            case LogGap.ClockUnknown unknown -> messages.get("clockUnknown", names(unknown.servers()));
        };
    }

    private static String names(List<String> servers) {
        String named = String.join(", ", servers.subList(0, Math.min(MAX_NAMED, servers.size())));
        return servers.size() > MAX_NAMED ? named + ", …" : named;
    }
}
