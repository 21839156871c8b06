package org.clusterarium.views.wizard.setup;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.setup.Setup;
import org.clusterarium.model.setup.SetupException;
import org.clusterarium.model.setup.SetupWriter;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.wizard.connect.ConnectForm;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.SetupWords;

/** The model of the dialog that writes the files of new servers, waits for the servers, and connects. Use on the window's thread. */
public final class SetupViewModel {
    private static final int MAX_NAMED = 4;

    final ObjectProperty<NewLab.Kind> kind = new SimpleObjectProperty<>(NewLab.Kind.CLUSTER);
    final StringProperty hosts = new SimpleStringProperty("");
    final StringProperty server = new SimpleStringProperty("");
    final IntegerProperty masters = new SimpleIntegerProperty();
    final IntegerProperty replicas = new SimpleIntegerProperty();
    final IntegerProperty sentinels = new SimpleIntegerProperty();
    final StringProperty port = new SimpleStringProperty("");
    final StringProperty memory = new SimpleStringProperty(Setup.DEFAULT_MEMORY);
    final ObjectProperty<Setup.Runner> runner = new SimpleObjectProperty<>(Setup.Runner.SYSTEMD);
    final StringProperty folder = new SimpleStringProperty("~/servers");
    final StringProperty status = new SimpleStringProperty("");
    final BooleanProperty open = new SimpleBooleanProperty(true);
    /** Whether the files are being written, or the dialog waits for the servers. */
    final BooleanProperty busy = new SimpleBooleanProperty();

    final Messages texts;

    private final SetupWriter writer;
    private final Connections connections;
    private final LatestRequest request;
    private final Executor later;
    private final ObjIntConsumer<String> onCreate;

    /**
     * @param later runs a task after a pause, on any thread
     * @param onCreate gets the connection to the empty nodes of a cluster, and the number of replicas of each master
     */
    public SetupViewModel(
            SetupWriter writer,
            Connections connections,
            Executor windowThread,
            Executor later,
            ObjIntConsumer<String> onCreate,
            Locale language) {
        this.writer = writer;
        this.connections = connections;
        this.later = later;
        this.onCreate = onCreate;
        request = new LatestRequest(windowThread);
        texts = SetupWords.texts(language);
        kind.subscribe(chosen -> {
            NewLab usual = chosen.defaults();
            masters.set(usual.masters());
            replicas.set(usual.replicas());
            sentinels.set(usual.sentinels());
            port.set(Integer.toString(layout().usualPort()));
        });
    }

    /** Proposes the layout of a lab. */
    public void startFrom(DeploymentSnapshot lab) {
        ClusterTopology topology = lab.topology();
        if (topology.isUnformed() || topology.nodes().isEmpty()) {
            return;
        }
        int watching = lab.sentinels().all().size();
        boolean isCluster = topology.has(Capability.SLOTS);
        kind.set(isCluster ? NewLab.Kind.CLUSTER : watching > 0 ? NewLab.Kind.SENTINELS : NewLab.Kind.REPLICATION);
        int shards = Math.max(
                1,
                isCluster
                        ? topology.owners().size()
                        : watching > 0 ? topology.masters().size() : 1);
        masters.set(shards);
        replicas.set(topology.nodes().size() / shards - 1);
        sentinels.set(watching);
    }

    private Setup.Layout layout() {
        if (kind.get() == NewLab.Kind.CLUSTER && masters.get() < NewLab.MIN_CLUSTER_MASTERS) {
            throw new SetupException(SetupException.Mistake.MASTERS, masters.get());
        } else if (kind.get() == NewLab.Kind.SENTINELS && sentinels.get() == 0) {
            throw new SetupException(SetupException.Mistake.SENTINELS, 0);
        }
        return new Setup.Layout(masters.get(), replicas.get(), sentinels.get());
    }

    private Setup setup() {
        if (!port.get().strip().matches("[0-9]{1,5}")) {
            throw new SetupException(SetupException.Mistake.PORT, port.get());
        } else if (folder.get().isBlank()) {
            throw new SetupException(SetupException.Mistake.FOLDER, "");
        }
        List<String> named = Stream.of(hosts.get().split("[\\s,]+"))
                .filter(host -> !host.isEmpty())
                .toList();
        return new Setup(
                server.get(),
                named,
                layout(),
                Integer.parseInt(port.get().strip()),
                Setup.SENTINEL_PORT,
                memory.get().strip(),
                runner.get());
    }

    /** Writes the files, and then waits for the servers. */
    void write() {
        if (busy.get()) {
            return;
        }
        try {
            Setup setup = setup();
            String place = ConnectForm.fileName(folder);
            busy.set(true);
            request.await(
                    writer.write(setup, place),
                    password -> {
                        String written = texts.get("written", place);
                        status.set(written);
                        await(
                                setup,
                                Secrets.typed(password, "", setup.sentinels().isEmpty() ? "" : password),
                                written);
                    },
                    this::fail);
        } catch (SetupException wrong) {
            fail(wrong);
        }
    }

    private void fail(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        busy.set(false);
        status.set(
                cause instanceof SetupException wrong
                        ? SetupWords.mistake(wrong, texts.locale())
                        : Failures.message(failure));
    }

    private void await(Setup setup, Secrets secrets, String written) {
        // the Sentinels tell where the servers are
        List<NodeAddress> seeds = setup.sentinels().isEmpty() ? setup.servers() : setup.sentinels();
        ConnectionSettings settings =
                ConnectionSettings.to(freeName(seeds.getFirst().hostAndPort()), seeds);
        request.await(
                connections.test(settings, secrets),
                report -> {
                    List<NodeAddress> silent = report.silentSeeds();
                    Optional<NodeAddress> refusing = report.seeds().stream()
                            .filter(seed -> seed.trouble().isPresent())
                            .map(ConnectReport.SeedAnswer::seed)
                            .filter(seed -> !silent.contains(seed))
                            .findFirst();
                    if (silent.isEmpty() && refusing.isEmpty()) {
                        connect(setup, settings, secrets);
                        return;
                    }
                    String named = silent.stream()
                                    .limit(MAX_NAMED)
                                    .map(NodeAddress::hostAndPort)
                                    .collect(Collectors.joining(", "))
                            + (silent.size() > MAX_NAMED ? ", …" : "");
                    status.set(written + "\n"
                            + refusing.map(seed -> texts.get("refused", seed.hostAndPort()))
                                    .orElseGet(() -> texts.get("waiting", silent.size(), seeds.size(), named)));
                    request.await(
                            CompletableFuture.supplyAsync(() -> true, later), any -> await(setup, secrets, written));
                },
                this::fail);
    }

    private void connect(Setup setup, ConnectionSettings settings, Secrets secrets) {
        close();
        connections.open(settings, secrets, true);
        if (setup.layout().isCluster()) {
            onCreate.accept(settings.name(), setup.layout().replicas());
        }
    }

    /** A saved connection of the same name would be replaced. */
    private String freeName(String wanted) {
        List<String> taken =
                connections.saved().stream().map(ConnectionSettings::name).toList();
        String name = wanted;
        for (int number = 2; taken.contains(name); number++) {
            name = wanted + " (" + number + ")";
        }
        return name;
    }

    /** Closes the dialog and stops waiting. The files stay. */
    public void close() {
        request.cancel();
        open.set(false);
    }
}
