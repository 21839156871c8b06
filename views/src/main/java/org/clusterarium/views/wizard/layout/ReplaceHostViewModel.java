package org.clusterarium.views.wizard.layout;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.HostReplacement;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that replaces a host. The first page checks the servers that come. */
public final class ReplaceHostViewModel extends WizardRequest {
    private final ReadOnlyObjectWrapper<List<String>> hosts = new ReadOnlyObjectWrapper<>(List.of());
    private final StringProperty host = new SimpleStringProperty();
    private final BooleanProperty asksForSentinels = new SimpleBooleanProperty();
    private final NewServers servers;

    /** @param wanted the host that the user preselected */
    public ReplaceHostViewModel(Optional<String> wanted, Locale language) {
        super("replace-host", 2, Messages.of(ReplaceHostViewModel.class, "ReplaceHost", language));
        servers = new NewServers(language);
        wanted.ifPresent(host::set);
        watch(servers::forget, host, servers.addresses(), servers.sentinels());
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        servers.fill(surveyed);
        asksForSentinels.set(surveyed.lab().isEmpty()
                && !surveyed.picture().watching().reports().masterNames().isEmpty());
        if (hosts.get().isEmpty()) {
            hosts.set(surveyed.hosts().stream()
                    .map(status -> status.host().name())
                    .toList());
        }
    }

    private Optional<HostStatus> chosen(WizardSubject surveyed) {
        return surveyed.hosts().stream()
                .filter(status -> status.host().name().equals(host.get()))
                .findFirst();
    }

    @Override
    protected CompletionStage<Void> checkFirstPage() {
        WizardSubject surveyed = subject().orElseThrow();
        HostStatus leaving = chosen(surveyed).orElseThrow(() -> new IllegalArgumentException(texts().get("missing")));
        long sentinels = surveyed.shown().sentinels().all().stream()
                .filter(one -> leaving.has(one.address()))
                .count();
        long members = leaving.nodes().stream()
                .filter(node -> surveyed.shown().topology().node(node).isPresent())
                .count();
        return servers.check(surveyed, members, sentinels).thenRun(this::changed);
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        Optional<HostStatus> leaving = chosen(surveyed);
        Optional<NewServers.Checked> found = servers.checked();
        if (leaving.isEmpty() || found.isEmpty()) {
            return missing();
        }
        ClusterPicture picture = surveyed.picture();
        // the window calls a host by the name that its nodes announce, and a survey may know it by its address
        String machine = leaving.get().nodes().stream()
                .flatMap(node -> picture.topology().node(node).stream())
                .map(picture::hostOf)
                .findFirst()
                .orElse(
                        surveyed.lab().isPresent()
                                ? leaving.get().host().name()
                                : leaving.get().host().address());
        List<NodeAddress> lost = surveyed.lostServers().stream()
                .flatMap(server -> surveyed.shown().topology().node(server.id()).stream())
                .map(ClusterNode::address)
                .toList();
        HostReplacement request = new HostReplacement(
                machine,
                found.get().servers(),
                found.get().sentinels(),
                lost,
                surveyed.lab().isPresent());
        return planned(() -> LayoutPlanner.replaceHost(picture, request));
    }

    @Override
    protected void closed(boolean isStaged) {
        if (!isStaged) {
            servers.forget();
        }
    }

    @Override
    protected String errorField() {
        return "result";
    }

    public ReadOnlyObjectProperty<List<String>> hosts() {
        return hosts.getReadOnlyProperty();
    }

    /** The one of {@link #hosts} that leaves; null while none is chosen, as in a combo box. */
    public StringProperty host() {
        return host;
    }

    public NewServers servers() {
        return servers;
    }

    public ObservableValue<Boolean> asksForSentinels() {
        return asksForSentinels;
    }
}
