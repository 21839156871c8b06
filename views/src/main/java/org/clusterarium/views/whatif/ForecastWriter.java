package org.clusterarium.views.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.Spread;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** Puts the answer of many simulated runs into words. */
public final class ForecastWriter {
    private static final int MAX_LISTED_SHARDS = 8;
    private static final double NEGLIGIBLE_LOST_WRITES = 0.05;

    private final Messages texts;
    private final Quantities quantities;

    /** @param texts of the bundle {@code Forecast} */
    public ForecastWriter(Messages texts) {
        this.texts = texts;
        quantities = new Quantities(texts.locale());
    }

    /** The answer in one sentence. */
    public String sentence(Forecast forecast) {
        int notRecovered = forecast.notRecovered();
        if (notRecovered > 0) {
            return notRecovered == forecast.runs().size()
                    ? texts.get("gone")
                    : texts.get("gone.sometimes", notRecovered, forecast.runs().size());
        }
        Spread outage = forecast.outage();
        return outage.worst() == 0
                ? texts.get("unnoticed")
                : texts.get("outage", seconds(outage.median()), seconds(outage.p95()), seconds(outage.worst()));
    }

    /** The answer in a few words, for a table. */
    String brief(Forecast forecast) {
        if (forecast.notRecovered() > 0) {
            return texts.get(
                    "brief.gone", forecast.notRecovered(), forecast.runs().size());
        }
        Spread outage = forecast.outage();
        return outage.worst() == 0
                ? texts.get("brief.unnoticed")
                : texts.get("brief.outage", seconds(outage.median()), seconds(outage.p95()));
    }

    /**
     * The details of a forecast, one fact per line.
     *
     * @param names maps a master's address to its display name
     */
    public List<String> details(Forecast forecast, UnaryOperator<String> names) {
        List<String> lines = new ArrayList<>();
        // give no details without an outage, or if no run recovers: the durations would only show how long the
        // simulation ran
        if (forecast.outage().worst() == 0
                || forecast.notRecovered() == forecast.runs().size()) {
            return lines;
        }
        if (forecast.promoted().worst() > 0) {
            lines.add(texts.get(
                    "steps",
                    seconds(forecast.agreed().median()),
                    seconds(forecast.promoted().median())));
        }
        forecast.shards().entrySet().stream()
                .limit(MAX_LISTED_SHARDS)
                .forEach(shard -> lines.add(texts.get(
                        "shard",
                        names.apply(shard.getKey()),
                        seconds(shard.getValue().median()),
                        seconds(shard.getValue().p95()))));
        if (forecast.shards().size() > MAX_LISTED_SHARDS) {
            lines.add(texts.get("shard.more", forecast.shards().size() - MAX_LISTED_SHARDS));
        }
        lines.add(lost(forecast.lostWrites()));
        return lines;
    }

    private String lost(double writes) {
        if (writes < NEGLIGIBLE_LOST_WRITES) {
            return texts.get("lost.none");
        }
        return texts.get("lost", writes < 10 ? quantities.rate(writes) : quantities.count(Math.round(writes)));
    }

    /** The assumptions and limits of the forecast, as text. */
    public String assumptions(Forecast forecast) {
        return texts.get("assumptions", quantities.count(forecast.writesPerSecond()));
    }

    private String seconds(long micros) {
        return quantities.roughSeconds(micros);
    }
}
