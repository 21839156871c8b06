package org.clusterarium.views.wizard.importing;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.plan.ImportPlanner;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.wizard.AddressInputParser;
import org.clusterarium.views.wizard.MultiChoice;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The import wizard: the source server and databases whose keys are imported into the cluster, and whether existing keys are replaced. */
public final class ImportViewModel extends WizardRequest {
    private final StringProperty source = new SimpleStringProperty("");
    private final StringProperty user = new SimpleStringProperty("");
    private final StringProperty password = new SimpleStringProperty("");
    private final MultiChoice<Database> databases = new MultiChoice<>(Database::number, this::changed);
    private final BooleanProperty copy = new SimpleBooleanProperty(true);
    private final BooleanProperty replace = new SimpleBooleanProperty();
    private final AddressInputParser addresses;
    private Optional<NodeAddress> checkedSource = Optional.empty();

    /**
     * One of the server's databases.
     *
     * @param keys at least 1
     */
    public record Database(int number, long keys) {}

    public ImportViewModel(Locale language) {
        super("import", 2, Messages.of(ImportViewModel.class, "Import", language));
        addresses = new AddressInputParser(language);
        watch(() -> checkedSource = Optional.empty(), source, user, password);
        watch(copy, replace);
    }

    @Override
    protected CompletionStage<Void> checkFirstPage() {
        NodeAddress typed = addresses.one(source.get());
        List<String> before = fields();
        return subject()
                .orElseThrow()
                .inspection()
                .databases(typed, user.get().strip(), Secrets.typed(password.get(), ""))
                .thenAcceptAsync(
                        found -> {
                            if (found.isEmpty()) {
                                throw new IllegalStateException(texts().get("empty", typed.hostAndPort()));
                            }
                            if (before.equals(fields())) {
                                offer(typed, found);
                            }
                        },
                        subject().orElseThrow().windowThread());
    }

    private List<String> fields() {
        return List.of(source.get(), user.get(), password.get());
    }

    private void offer(NodeAddress server, SortedMap<Integer, Long> keys) {
        checkedSource = Optional.of(server);
        databases.offer(keys.entrySet().stream()
                .map(database -> new Database(database.getKey(), database.getValue()))
                .toList());
        SortedMap<Integer, Integer> usual =
                ImportPlanner.databases(keys.keySet(), OptionalInt.empty(), databasesOfCluster());
        databases
                .options()
                .get()
                .forEach(database -> databases.ticked(database).set(usual.containsKey(database.number())));
        changed();
    }

    private int databasesOfCluster() {
        return ImportPlanner.databases(subject().orElseThrow().survey().observation());
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        if (checkedSource.isEmpty()) {
            return missing();
        }
        boolean keeps = copy.get();
        boolean overwrites = replace.get();
        NodeAddress server = checkedSource.get();
        Set<Integer> chosen = databases.chosen().stream().map(Database::number).collect(Collectors.toSet());
        if (chosen.isEmpty()) {
            return problem("databases", "noDatabase");
        }
        SortedMap<Integer, Integer> databaseMapping = ImportPlanner.databases(chosen, databasesOfCluster());
        return planned(() -> ImportPlanner.plan(surveyed.picture(), server, databaseMapping, keeps, overwrites));
    }

    @Override
    protected String errorField() {
        return checkedSource.isEmpty() ? "source" : "databases";
    }

    /** The source server, as {@code host:port}. */
    public StringProperty source() {
        return source;
    }

    /** The user to log in as; empty for its default user. */
    public StringProperty user() {
        return user;
    }

    /** The password of the server; empty if it asks for none. Never remembered. */
    public StringProperty password() {
        return password;
    }

    /** The source's databases that have keys; the ticked ones are imported. */
    public MultiChoice<Database> databases() {
        return databases;
    }

    /** Whether the source keeps its keys. */
    public BooleanProperty copy() {
        return copy;
    }

    /** Whether keys that exist in the cluster are overwritten. */
    public BooleanProperty replace() {
        return replace;
    }
}
