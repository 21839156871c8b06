package org.clusterarium.views.wizard.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectReport.SeedAnswer;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Login;
import org.clusterarium.model.deployment.NodeTestResult;
import org.clusterarium.model.deployment.Permission;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.kubernetes.Kubeconfig;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectViewModelTest {
    private static final NodeAddress SEED = new NodeAddress("localhost", 6380, 0);
    private static final NodeId NODE = new NodeId("a".repeat(40));

    private final Desk desk = new Desk();
    private final ConnectViewModel dialog = new ConnectViewModel(desk, Runnable::run, Locale.ENGLISH);

    @Test
    void aWrongAddressIsExplainedInTheLanguageOfTheWindow() {
        ConnectViewModel chinese = new ConnectViewModel(desk, Runnable::run, Locale.SIMPLIFIED_CHINESE);
        chinese.openNew();
        chinese.form().seeds().set("localhost:99999");

        chinese.connect();

        assertThat(chinese.lines().get().getFirst().text()).isEqualTo("端口必须是 1 到 65535 之间的数字：localhost:99999");
    }

    @Test
    void zonesAndMachinesSurviveAnEditAndMistakesAreExplained() {
        FailureDomains given = new FailureDomains(Map.of("172.17.0.2", "vm1"), Map.of("vm1", "a"));
        dialog.askForPassword(ConnectionSettings.to("shop", List.of(SEED)).with(given));
        assertThat(dialog.settings().domains()).isEqualTo(given);

        dialog.form().zones().set("a = vm1\nb = vm1");
        dialog.connect();

        assertThat(dialog.lines().get().getFirst().text()).isEqualTo("vm1 is in two zones.");
    }

    @Test
    void aLateKeychainNeitherFillsAnotherFormNorConnectsAfterCancel() {
        desk.keychain = new CompletableFuture<>();
        dialog.openSaved(ConnectionSettings.to("shop", List.of(SEED)));
        dialog.cancel();
        dialog.openNew();

        desk.keychain.complete(Secrets.typed("of the shop", ""));

        assertThat(dialog.form().password().get()).isEmpty();
        assertThat(desk.opened).isEmpty();
    }

    @Test
    void theKnownNodesOfASavedConnectionCountUntilItsAddressesChange() {
        List<NodeAddress> others = List.of(new NodeAddress("localhost", 6381, 0));
        dialog.askForPassword(ConnectionSettings.to("shop", List.of(SEED)).withLastKnown(others));
        assertThat(dialog.settings().lastKnown()).isEqualTo(others);

        dialog.form().seeds().set("elsewhere:6380");
        assertThat(dialog.settings().lastKnown()).isEmpty();
    }

    @Test
    void aConnectionIsNotOpenedAgainWhileAnOperationRunsOnIt() {
        desk.busy = "shop";
        dialog.askForPassword(ConnectionSettings.to("shop", List.of(SEED)));
        dialog.form().name().set("renamed");

        dialog.connect();

        assertThat(desk.opened).isEmpty();
        assertThat(desk.renamed).isEmpty();
        assertThat(dialog.lines().get().getFirst().text()).contains("would interrupt");
    }

    @Test
    void aPastedUriFillsItsFieldsAndNoPasswordStaysAmongTheAddresses() {
        dialog.openNew();
        dialog.form().seeds().set("rediss://ann:sesame@localhost:6380");
        dialog.form().label().set(ConnectionLabel.STAGE);
        ConnectionSettings settings = dialog.settings();
        assertThat(settings.user()).isEqualTo("ann");
        assertThat(settings.tls().enabled()).isTrue();
        assertThat(settings.name()).isEqualTo("localhost:6380");
        assertThat(dialog.form().seeds().get()).isEqualTo("localhost:6380");
        assertThat(dialog.form().password().get()).isEqualTo("sesame");
    }

    @Test
    void anEncryptedUriTicksTlsWhileItIsTyped() {
        dialog.openNew();
        dialog.form().seeds().set("redis://localhost");
        dialog.form().seeds().set("redis://localhost:");
        assertThat(dialog.form().tls().get()).isFalse();

        dialog.form().seeds().set("rediss://localhost");
        assertThat(dialog.form().tls().get()).isTrue();
    }

    @Test
    void aConnectionIsRenamedButNeverOverAnother() {
        desk.opened.addAll(
                List.of(ConnectionSettings.to("shop", List.of(SEED)), ConnectionSettings.to("bank", List.of(SEED))));
        dialog.edit(desk.opened.getFirst());
        dialog.form().name().set("bank");
        dialog.connect();
        assertThat(dialog.lines().get().getFirst().text()).startsWith("Another connection is called bank.");

        dialog.form().name().set("store");
        dialog.connect();
        assertThat(desk.renamed).containsExactly("shop to store");
        assertThat(desk.opened).extracting(ConnectionSettings::name).containsExactly("bank", "store");
    }

    @Test
    void aTrialProposesTheAddressMapWhichIsUsedWithItsNodeIds() {
        dialog.openNew();
        dialog.form().seeds().set("localhost:6380");
        desk.answer = report(Optional.empty());
        dialog.test();
        assertThat(dialog.form().addressMap().get()).isEqualTo("172.17.0.2:6379 = localhost:6380");
        assertThat(dialog.lines().get())
                .extracting(ConnectViewModel.Line::text)
                .anyMatch(text -> text.contains("localhost:6380 answers: redis 7.0.15, cluster."))
                .anyMatch(text -> text.contains("found them by their ids"))
                .anyMatch(text -> text.contains("+cluster|info"));
        assertThat(dialog.settings().addressMap().entries().get(0).node()).contains(NODE);
        assertThat(dialog.open().get()).isTrue();
        dialog.connect();
        assertThat(dialog.open().get()).isFalse();
        assertThat(desk.opened)
                .singleElement()
                .satisfies(opened ->
                        assertThat(opened.addressMap().asText()).containsEntry("172.17.0.2:6379", "localhost:6380"));
    }

    @Test
    void aFailureIsExplainedAndNothingIsOpened() {
        dialog.openNew();
        dialog.form().seeds().set("localhost:6380");
        dialog.form().password().set("wrong");
        desk.answer = report(Optional.of(TroubleKind.WRONG_PASSWORD));
        dialog.connect();
        assertThat(desk.opened).isEmpty();
        assertThat(dialog.open().get()).isTrue();
        assertThat(dialog.lines().get().get(0)).satisfies(line -> {
            assertThat(line.good()).isFalse();
            assertThat(line.text())
                    .contains("does not accept this user and password")
                    .contains("Check user and password");
        });
        dialog.cancel();
        assertThat(dialog.form().password().get()).isEmpty();
    }

    @Test
    void invalidInputIsReportedAtOnce() {
        dialog.openNew();
        dialog.test();
        assertThat(dialog.lines().get().get(0).text()).contains("at least one node");
        dialog.form().seeds().set("localhost:6380");
        dialog.form().addressMap().set("172.17.0.2:6379");
        assertThatThrownBy(dialog::settings).hasMessageContaining("announced = reachable");
        dialog.form().addressMap().set("");
        dialog.form().ssh().set(true);
        dialog.form().sshServer().set("ann:secret@jump");
        assertThatThrownBy(dialog::settings).hasMessageContaining("user@host");
    }

    @Test
    void anAliasAProxyAndAPasswordCommandSurviveTheForm() {
        for (SshSettings tunnel : List.of(
                SshSettings.parse("jump", "").orElseThrow().withKnownHosts("office_hosts"),
                SshSettings.parseProxy("[::1]:1080").orElseThrow())) {
            ConnectionSettings shop = ConnectionSettings.to("shop", List.of(SEED))
                    .withSsh(tunnel)
                    .with(Login.NONE.withCommand("vault read"));
            dialog.edit(shop);
            assertThat(dialog.settings()).isEqualTo(shop);
        }
    }

    @Test
    void aSavedConnectionAsksForAMissingPasswordBeforeItConnects() {
        desk.answer = report(Optional.empty());
        desk.keychain = CompletableFuture.completedFuture(Secrets.NONE);
        dialog.openSaved(
                ConnectionSettings.to("shop", List.of(SEED)).with(new Login("", Set.of(Secrets.Purpose.SERVERS))));
        assertThat(desk.opened).isEmpty();
        assertThat(dialog.lines().get().getFirst().text()).contains("password of shop");

        dialog.form().password().set("typed");
        dialog.connect();
        assertThat(desk.passwords).containsExactly("typed");
    }

    @Test
    void aTildeBeforeAFileNameMeansTheHomeFolder() {
        dialog.form().seeds().set("localhost:6380");
        dialog.form().ssh().set(true);
        dialog.form().sshServer().set("ann@jump");
        dialog.form().sshKeyFile().set("~/.ssh/id_ed25519");
        dialog.form().caFile().set("~ca.pem");

        assertThat(dialog.settings().ssh().keyFile()).isEqualTo(System.getProperty("user.home") + "/.ssh/id_ed25519");
        assertThat(dialog.settings().tls().caFile()).isEqualTo("~ca.pem");
    }

    @Test
    void aSavedConnectionIsOpenedWithTheSecretsOfTheKeychain() {
        desk.answer = report(Optional.empty());
        ConnectionSettings shop = ConnectionSettings.to("shop", List.of(SEED)).withLabel(ConnectionLabel.PROD);
        dialog.openSaved(shop);
        assertThat(desk.opened).singleElement().satisfies(opened -> {
            assertThat(opened.name()).isEqualTo("shop");
            assertThat(opened.label()).isEqualTo(ConnectionLabel.PROD);
        });
        assertThat(desk.passwords).containsExactly("kept");
    }

    @Test
    void onlyEmptyServersAreTakenForANewCluster() {
        List<String> created = new ArrayList<>();
        dialog.setOnCreate(created::add);
        dialog.openToCreate();
        dialog.form().seeds().set("localhost:6380");
        dialog.connect();
        assertThat(dialog.lines().get())
                .singleElement()
                .satisfies(line -> assertThat(line.text()).startsWith("These servers are not empty"));
        assertThat(desk.opened).isEmpty();

        ConnectReport known = desk.answer;
        desk.answer = new ConnectReport(
                known.shape(), known.seeds(), known.nodes(), known.denied(), true, List.of(), known.results());
        dialog.connect();
        assertThat(desk.opened).hasSize(1);
        assertThat(created).containsExactly("localhost:6380");
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN_HOST, 'name: failed; port: unknown; TLS: unknown; login: unknown; rights: unknown'",
        "REFUSED, 'name: passed; port: failed; TLS: unknown; login: unknown; rights: unknown'",
        "TLS_WRONG_NAME, 'name: passed; port: passed; TLS: failed; login: unknown; rights: unknown'",
        "LOST, 'name: passed; port: passed; TLS: unknown; login: unknown; rights: unknown'",
        "WRONG_PASSWORD, 'name: passed; port: passed; TLS: passed; login: failed; rights: unknown'",
        "SSH_LOGIN, 'name: unknown; port: unknown; TLS: unknown; login: unknown; rights: unknown'",
        ", 'name: passed; port: passed; TLS: passed; login: passed; rights: failed'"
    })
    void theTestTellsHowFarANodeCame(@Nullable TroubleKind trouble, String stages) {
        desk.answer = report(Optional.ofNullable(trouble));
        dialog.openNew();
        dialog.form().seeds().set("localhost:6380");
        dialog.form().tls().set(true);

        dialog.test();

        assertThat(dialog.lines().get().getFirst().stages())
                .extracting(ConnectViewModel.StageMark::description)
                .containsExactly(stages.split("; "));
    }

    private static ConnectReport report(Optional<TroubleKind> trouble) {
        return new ConnectReport(
                Shape.CLUSTER,
                List.of(new SeedAnswer(
                        SEED,
                        trouble.map(kind -> new Trouble(SEED, kind, "", 0)),
                        Shape.CLUSTER,
                        "redis 7.0.15",
                        Optional.of(NODE))),
                List.of(new NodeRoute(NODE, new NodeAddress("172.17.0.2", 6379, 0), Optional.of(SEED))),
                List.of(new Permission("cluster|info", Permission.Purpose.WATCH)),
                false,
                List.of(),
                List.of(new NodeTestResult(
                        SEED.withoutBus(), trouble.map(kind -> new Trouble(SEED, kind, "", 0)), true)));
    }

    /** Answers every trial in the same way. */
    static final class Desk implements Connections {
        private final List<ConnectionSettings> opened = new ArrayList<>();
        private final List<String> passwords = new ArrayList<>();
        private final List<String> renamed = new ArrayList<>();
        private CompletableFuture<Secrets> keychain = CompletableFuture.completedFuture(Secrets.typed("kept", ""));
        private ConnectReport answer = report(Optional.empty());

        private String busy = "none";
        Optional<Kubeconfig> kubeconfig = Optional.empty();

        @Override
        public Optional<Kubeconfig> kubeconfig() {
            return kubeconfig;
        }

        @Override
        public boolean isBusy(String name) {
            return name.equals(busy);
        }

        Desk refusing(TroubleKind kind) {
            answer = report(Optional.of(kind));
            return this;
        }

        @Override
        public List<ConnectionSettings> saved() {
            return List.copyOf(opened);
        }

        @Override
        public boolean keepsSecrets() {
            return true;
        }

        @Override
        public CompletionStage<Secrets> secretsOf(String name) {
            return keychain;
        }

        @Override
        public CompletionStage<ConnectReport> test(ConnectionSettings settings, Secrets secrets) {
            return CompletableFuture.completedFuture(answer);
        }

        @Override
        public void open(ConnectionSettings settings, Secrets secrets, boolean save) {
            opened.add(settings);
            secrets.servers().map(String::new).ifPresent(passwords::add);
        }

        @Override
        public void allow(String name, AlarmSuppression suppression) {}

        @Override
        public void close(String name) {
            opened.removeIf(settings -> settings.name().equals(name));
        }

        @Override
        public void rename(String name, String newName) {
            close(name);
            renamed.add(name + " to " + newName);
        }

        @Override
        public void forget(String name) {
            close(name);
        }
    }
}
