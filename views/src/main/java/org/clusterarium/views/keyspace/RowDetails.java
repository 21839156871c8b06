package org.clusterarium.views.keyspace;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.layout.VBox;
import org.clusterarium.model.keyspace.LargeKey;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.investigate.Row;
import org.clusterarium.views.key.KeyDetailsView;
import org.clusterarium.views.key.KeyDetailsViewModel;
import org.clusterarium.views.page.Fields;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.KeySpaceWords;
import org.clusterarium.views.words.Messages;

/** Builds the details column for a row: its figures, the key itself, and controls that plan a change for its slot. */
public final class RowDetails {
    private final KeyDetailsViewModel key;
    private final KeyDetailsView keyView;
    private final Function<Row, List<Node>> aboutSlot;
    private final Messages texts;
    private final InvestigationWords cells;
    private final KeySpaceWords words;

    /**
     * @param key describes the key of the chosen row
     * @param aboutSlot creates the controls for the slot of a row
     */
    public RowDetails(KeyDetailsViewModel key, Function<Row, List<Node>> aboutSlot, Locale language) {
        this.key = key;
        this.keyView = new KeyDetailsView(key, language);
        this.aboutSlot = aboutSlot;
        texts = Messages.of(KeySpaceView.class, "Keyspace", language);
        cells = new InvestigationWords(language, key::nameOf);
        words = new KeySpaceWords(language);
    }

    /**
     * The content of the column.
     *
     * @param inside large keys of the slot, if the row is about one
     * @param isOfFile whether the row is from a file: it then says nothing about the deployment, and leads to no change of it
     */
    VBox of(Row row, List<LargeKey> inside, boolean isOfFile) {
        String name = key.isAvailable() && !isOfFile ? row.text("key") : "";
        // skip the row's own fields: the server has the key's current type and size
        boolean isDescribedByServer = !name.isEmpty() && !row.text("type").isEmpty();
        Fields fields = new Fields();
        if (!isDescribedByServer) {
            row.describe(cells, 1, fields::add);
        }
        inside.forEach(large -> fields.add(texts.get("inside"), large.name() + "  " + words.size(large.bytes())));
        VBox content = Parts.column("page-column-content");
        if (!isDescribedByServer) {
            content.getChildren().add(fields);
        }
        if (!name.isEmpty()) {
            String database = row.text("database");
            key.open(name, database.isEmpty() ? 0 : Integer.parseInt(database));
            content.getChildren().add(keyView);
        }
        content.getChildren()
                .addAll(isOfFile ? List.of(Parts.paragraph(texts.get("ofFile"), "muted")) : aboutSlot.apply(row));
        return content;
    }

    /** Formats cells with the names of their nodes. */
    InvestigationWords cells() {
        return cells;
    }

    void dispose() {
        keyView.dispose();
        key.dispose();
    }
}
