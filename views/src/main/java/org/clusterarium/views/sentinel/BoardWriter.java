package org.clusterarium.views.sentinel;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.sentinel.SentinelBoard.Cell;
import org.clusterarium.views.sentinel.SentinelBoard.MasterCard;
import org.clusterarium.views.sentinel.SentinelBoard.Row;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** Builds the cards of the Sentinel page: for each master, the reports of all Sentinels side by side. */
final class BoardWriter {
    /** The columns behind the Sentinel's address, and what each shows; their headings are {@code column.<name>}. */
    enum Column {
        MASTER(master -> master.instance().address().hostAndPort()),
        STATE(master -> master.instance().state().name()),
        HEARD(master ->
                Long.toString(TimeUnit.MILLISECONDS.toSeconds(master.instance().okMillis()))),
        EPOCH(master -> Long.toString(master.configEpoch())),
        QUORUM(master -> Integer.toString(master.settings().quorum())),
        REPLICAS(master -> Integer.toString(master.replicas().size())),
        SENTINELS(master -> master.usableSentinels() + "/" + master.voters());

        private final Function<MasterReport, String> value;

        Column(Function<MasterReport, String> value) {
            this.value = value;
        }
    }

    private static final int LATE_SECONDS = 2;

    private final Messages texts;
    private final DateTimeFormatter clock;
    private final OutlookWords words;
    private final Function<NodeAddress, String> names;

    /** @param names returns the display name of the server or Sentinel at an address */
    BoardWriter(Messages texts, ZoneId zone, Function<NodeAddress, String> names) {
        this.names = names;
        this.texts = texts;
        this.clock = Quantities.timeOfDay(zone);
        this.words = new OutlookWords(texts.locale());
    }

    List<MasterCard> write(SentinelReports reports) {
        return reports.masterNames().stream().map(name -> card(name, reports)).toList();
    }

    private MasterCard card(String name, SentinelReports reports) {
        FailoverOutlook outlook = FailoverOutlook.of(reports, name);
        List<String> replicas = new ArrayList<>();
        reports.leading(name)
                .ifPresent(leading -> leading.master()
                        .replicas()
                        .forEach(replica -> replicas.add(replica(replica, leading.master(), outlook))));
        return new MasterCard(name, words.verdict(outlook, names), tone(outlook), rows(name, reports), replicas);
    }

    private static Tone tone(FailoverOutlook outlook) {
        return switch (outlook.hindrance()) {
            case NONE -> outlook.spare() > 0 ? Tone.OK : Tone.WARN;
            case UNDER_WAY -> Tone.INFO;
            default -> Tone.DANGER;
        };
    }

    private String replica(ReplicaReport replica, MasterReport master, FailoverOutlook outlook) {
        String address = names.apply(replica.instance().address());
        ReplicaFitness fitness = ReplicaFitness.of(replica, master);
        if (fitness != ReplicaFitness.FIT) {
            return texts.get("replica.unfit", address, words.unfit(fitness));
        }
        boolean isSuccessor = outlook.successors().contains(replica.instance().address());
        String fit = !isSuccessor ? "replica.fit" : outlook.successors().size() > 1 ? "replica.rival" : "replica.heir";
        return texts.get(fit, address, Integer.toString(replica.priority()));
    }

    private List<Row> rows(String name, SentinelReports reports) {
        List<Row> rows = new ArrayList<>();
        for (SentinelReport sentinel : reports.all()) {
            boolean knowsIt = sentinel.master(name).isPresent();
            if (knowsIt || !sentinel.answers()) {
                rows.add(new Row(names.apply(sentinel.address()), cells(sentinel, name, reports)));
            }
        }
        return rows;
    }

    private List<Cell> cells(SentinelReport sentinel, String name, SentinelReports reports) {
        if (!sentinel.answers()) {
            return List.of(new Cell(silenceText(sentinel), true));
        }
        MasterReport master = sentinel.master(name).orElseThrow();
        MasterReport leading = reports.leading(name).orElseThrow().master();
        List<Cell> cells = new ArrayList<>();
        for (Column column : Column.values()) {
            String text = column.value.apply(master);
            cells.add(
                    switch (column) {
                        case STATE ->
                            new Cell(
                                    state(sentinel, master),
                                    sentinel.inTilt() || master.instance().state() != DownState.UP);
                        case MASTER ->
                            new Cell(
                                    names.apply(master.instance().address()),
                                    !text.equals(column.value.apply(leading)));
                        case HEARD -> lastReplyCell(Long.parseLong(text));
                        case SENTINELS -> new Cell(text, master.usableSentinels() < master.voters());
                        default -> new Cell(text, !text.equals(column.value.apply(leading)));
                    });
        }
        return cells;
    }

    private String silenceText(SentinelReport sentinel) {
        boolean hasNeverReplied = sentinel.asOfMicros() == 0;
        if (hasNeverReplied) {
            return texts.get("silent");
        }
        Instant lastReply = Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(sentinel.asOfMicros()));
        return texts.get("silent.since", clock.format(lastReply));
    }

    /** The cell for the age of the master's last reply. Sentinels ping every second, so an age above 2 seconds is highlighted. */
    private Cell lastReplyCell(long seconds) {
        return seconds <= LATE_SECONDS
                ? new Cell(texts.get("heard.now"), false)
                : new Cell(texts.get("heard.ago", seconds), true);
    }

    private String state(SentinelReport sentinel, MasterReport master) {
        return sentinel.inTilt()
                ? texts.get("state.TILT")
                : texts.get("state." + master.instance().state().name());
    }
}
