package org.clusterarium.views.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.Migration;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.MigrationStatus.Phase;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.ValueFormats;
import org.clusterarium.model.migration.WriteStop;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.topology.NodeAddress;

/** All ports of a migration. It notes what it is asked, and the test gives the answers. */
final class FakeMigrations implements Migrations, Migrations.Sides, Migration {
    static final ConnectionSettings OLD = connection("old", 7001);
    static final ConnectionSettings NEW = connection("new", 7002);
    static final ConnectionSettings SHOP = connection("shop", 7003).withLabel(ConnectionLabel.PROD);

    final List<String> calls = new ArrayList<>();
    final List<MigrationRecord> records = new ArrayList<>();
    CompletableFuture<Outlook> looked = new CompletableFuture<>();
    CompletableFuture<Migration> started = new CompletableFuture<>();
    CompletableFuture<List<Notice>> finished = new CompletableFuture<>();
    CompletableFuture<Void> switched = new CompletableFuture<>();
    CompletableFuture<Void> ended = new CompletableFuture<>();
    Phase phase = Phase.COPYING;
    Optional<Notice> trouble = Optional.empty();
    long keys;
    long writtenBytes;
    long delayMillis;
    long limit;
    int switches;

    private static ConnectionSettings connection(String name, int port) {
        return ConnectionSettings.to(name, List.of(NodeAddress.of("127.0.0.1", port)));
    }

    /** @param refusedSwitch the command that the side does not permit */
    static Inventory side(String name, Optional<String> refusedSwitch) {
        return new Inventory(
                name,
                new Layout(false, List.of(), List.of()),
                List.of(),
                new Abilities(Set.of(Ability.values())),
                new ValueFormats(List.of(), false, Set.of(), false),
                List.of(),
                new TreeMap<>(Map.of(0, 1_000L)),
                16,
                Set.of(),
                new Inventory.Users(Set.of(), Set.of(), false, false),
                Set.of(),
                false,
                0,
                Optional.empty(),
                refusedSwitch,
                WriteStop.PAUSE,
                0,
                false,
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    static MigrationPreview preview(String from, String to, Notice... notices) {
        return new MigrationPreview(side(from, Optional.empty()), side(to, Optional.empty()), false, List.of(notices));
    }

    @Override
    public List<ConnectionSettings> connections() {
        return List.of(OLD, NEW, SHOP);
    }

    @Override
    public CompletionStage<List<MigrationRecord>> unfinished() {
        return CompletableFuture.completedStage(List.copyOf(records));
    }

    @Override
    public Sides open(End source, End target) {
        calls.add("open " + words(source) + " " + words(target));
        return this;
    }

    private static String words(End end) {
        return end.connection().name() + "/" + end.master() + "/" + end.confirmation();
    }

    @Override
    public CompletionStage<Outlook> inspect() {
        looked = new CompletableFuture<>();
        return looked;
    }

    @Override
    public CompletionStage<Migration> start(Set<Notice.Kind> accepted, long keysPerSecond) {
        calls.add("start " + new TreeSet<>(accepted) + " " + keysPerSecond);
        started = new CompletableFuture<>();
        ended = new CompletableFuture<>();
        return started;
    }

    @Override
    public CompletionStage<List<Notice>> finish(boolean reopens) {
        calls.add("finish " + reopens);
        return finished;
    }

    @Override
    public void close() {
        calls.add("close");
    }

    @Override
    public MigrationStatus status() {
        return new MigrationStatus(
                switches % 2 == 0 ? "old" : "new",
                switches % 2 == 0 ? "new" : "old",
                phase,
                keys,
                1_000,
                writtenBytes,
                0,
                delayMillis,
                limit,
                new MigrationStatus.Comparison(keys, 0, List.of()),
                trouble,
                List.of(),
                switches,
                OptionalLong.empty());
    }

    @Override
    public void pause(boolean isPaused) {
        phase = isPaused ? Phase.PAUSED : Phase.FOLLOWING;
    }

    @Override
    public void limit(long keysPerSecond) {
        limit = keysPerSecond;
    }

    @Override
    public void compare() {
        phase = Phase.COMPARING;
    }

    @Override
    public CompletionStage<Void> switchOver(String redirect, Set<Notice.Kind> accepted) {
        calls.add("switch " + redirect + " " + accepted.contains(Notice.Kind.WRITES_NOT_STOPPED));
        switched = new CompletableFuture<>();
        return switched;
    }

    @Override
    public void stop() {
        calls.add("stop");
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended;
    }
}
