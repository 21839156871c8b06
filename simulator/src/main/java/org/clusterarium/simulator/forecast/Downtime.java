package org.clusterarium.simulator.forecast;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/** Computes how long slots accepted no writes. */
public final class Downtime {
    private Downtime() {}

    /**
     * The shards that were out for a while.
     *
     * @param shards slots by the master that had them before
     * @param fromMicros outages that were over by then do not count
     * @param nowMicros end of those that last
     */
    public static List<ForecastRun.Outage> of(
            ProbeReport report, Map<NodeAddress, SlotSet> shards, long fromMicros, long nowMicros) {
        List<ForecastRun.Outage> outages = new ArrayList<>();
        shards.forEach((master, slots) -> {
            long micros = of(report.outages(), slots, fromMicros, nowMicros);
            if (micros > 0) {
                outages.add(new ForecastRun.Outage(master, micros));
            }
        });
        return outages;
    }

    /**
     * Time in which at least one of the slots was out.
     *
     * @param fromMicros outages that were over by then do not count
     * @param nowMicros end of those that last
     */
    static long of(List<ProbeReport.Outage> outages, SlotSet slots, long fromMicros, long nowMicros) {
        List<ProbeReport.Outage> ours = outages.stream()
                .filter(outage -> outage.toMicros().orElse(nowMicros) > fromMicros)
                .filter(outage -> slots.intersects(outage.slots()))
                .sorted(Comparator.comparingLong(ProbeReport.Outage::fromMicros))
                .toList();
        long total = 0;
        long until = Long.MIN_VALUE;
        for (ProbeReport.Outage outage : ours) {
            long from = Math.max(until, outage.fromMicros());
            long to = outage.toMicros().orElse(nowMicros);
            total += Math.max(0, to - from);
            until = Math.max(until, to);
        }
        return total;
    }
}
