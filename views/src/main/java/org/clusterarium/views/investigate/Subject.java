package org.clusterarium.views.investigate;

import java.util.List;
import javafx.scene.Node;
import org.clusterarium.model.investigate.Investigator;

/** The topic of an investigation page: its query, its own toolbar controls, and the actions for a row. */
public interface Subject {
    /** Queries the nodes and builds the report. Runs on a background thread. */
    Report query(Investigator nodes);

    /**
     * Extra controls for the toolbar.
     *
     * @param again repeats the query, after the user has changed an option
     */
    default List<Node> tools(Runnable again) {
        return List.of();
    }

    /** Extra controls shown below the fields of the chosen row. */
    default List<Node> rowControls(Row row) {
        return List.of();
    }
}
