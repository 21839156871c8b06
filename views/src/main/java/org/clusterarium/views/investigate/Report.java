package org.clusterarium.views.investigate;

import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.clusterarium.model.investigate.Participation;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.views.words.InvestigationWords.Summary;

/**
 * What an investigation of all nodes has found, ready to be shown.
 *
 * @param tables the same data in different arrangements; the first is the default
 * @param notes additional remarks
 * @param marked the rows of the first table that the summary is about
 */
public record Report(
        Summary summary,
        SequencedMap<Arrangement, Table> tables,
        List<String> notes,
        Participation participation,
        Set<List<Object>> marked) {
    /** What the rows of a table are. */
    public enum Arrangement {
        BY_TIME,
        BY_COMMAND,
        BY_KEY,
        BY_CLIENT,
        BY_ADDRESS,
        BY_OPTION
    }
}
