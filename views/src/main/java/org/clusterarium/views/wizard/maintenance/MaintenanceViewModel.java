package org.clusterarium.views.wizard.maintenance;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.topology.Host;
import org.clusterarium.views.wizard.MultiChoice;
import org.clusterarium.views.wizard.NodeOption;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The maintenance wizard: the purpose of the work, the hosts to work on one after the other, and whether to fail back at the end. */
public final class MaintenanceViewModel extends WizardRequest {
    /** What the servers are stopped for. */
    public enum Purpose {
        /** Work on hosts: one whole host at a time, which is the quickest. */
        HOST,
        /** A version upgrade: one server at a time, so that no replica has to sync from a newer master. */
        VERSION,
        /** A change of settings: one server at a time, so that a mistake is found before it reaches a master. */
        SETTINGS
    }

    /** A selectable host, with its number of masters and replicas. */
    public record HostOption(String name, int masters, int replicas) {}

    private final MultiChoice<HostOption> hosts = new MultiChoice<>(HostOption::name, this::changed);
    private final BooleanProperty failBack = new SimpleBooleanProperty(true);
    private final BooleanProperty byZone = new SimpleBooleanProperty();
    private final BooleanProperty evictsPods = new SimpleBooleanProperty();
    private final BooleanProperty hasZones = new SimpleBooleanProperty();
    private final ObjectProperty<Purpose> purpose = new SimpleObjectProperty<>(Purpose.HOST);
    private final StringProperty version = new SimpleStringProperty("");
    private Optional<String> wanted;
    private boolean isFilled;

    /** @param wanted the host that the user preselected */
    public MaintenanceViewModel(Optional<String> wanted, Locale language) {
        super("maintenance", 1, Messages.of(MaintenanceViewModel.class, "Maintenance", language));
        this.wanted = wanted;
        watch(failBack, byZone, purpose, version);
        // failing back costs another failover of each master, which is only worth it after work on hosts
        purpose.subscribe((before, after) -> failBack.set(after == Purpose.HOST));
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        Map<String, HostOption> known = new TreeMap<>();
        for (NodeOption node : surveyed.nodes(any -> true)) {
            HostOption before = known.getOrDefault(node.host(), new HostOption(node.host(), 0, 0));
            known.put(
                    node.host(),
                    new HostOption(
                            node.host(),
                            before.masters() + (node.isMaster() ? 1 : 0),
                            before.replicas() + (node.isMaster() ? 0 : 1)));
        }
        evictsPods.set(!surveyed.picture().pods().byAddress().isEmpty());
        FailureDomains domains = surveyed.picture().domains();
        hasZones.set(domains.spansZones(surveyed.picture().topology()));
        hosts.offer(known.values().stream()
                .sorted(Comparator.comparing(
                        host -> domains.zoneOfMachine(host.name()).orElse("")))
                .toList());
        if (!isFilled && known.size() == 1) {
            // with a single host, go server by server: no replica could take over while the whole host is down
            hosts.ticked(known.values().iterator().next()).set(true);
            purpose.set(Purpose.SETTINGS);
        }
        isFilled = true;
        // the picture calls a host by the name that its nodes announce, and a survey by its address
        wanted.map(name -> known.containsKey(name) ? name : addressOf(name, surveyed))
                .map(known::get)
                .ifPresent(host -> hosts.ticked(host).set(true));
        wanted = Optional.empty();
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        List<String> chosen = hosts.chosen().stream().map(HostOption::name).toList();
        boolean back = failBack.get();
        boolean together = byZone.get() && hasZones.get();
        boolean single = purpose.get() != Purpose.HOST;
        String typed = purpose.get() == Purpose.VERSION ? version.get().strip() : "";
        String wantedVersion = ReportedVersion.typed(typed).orElse("");
        if (wantedVersion.isEmpty() && !typed.isEmpty()) {
            return problem("version", "problem.version", typed);
        }
        return chosen.isEmpty()
                ? missing()
                : planned(() -> single
                        ? MaintenancePlanner.nodeByNode(surveyed.picture(), chosen, back, wantedVersion)
                        : together
                                ? MaintenancePlanner.zoneByZone(surveyed.picture(), chosen, back, "")
                                : MaintenancePlanner.plan(surveyed.picture(), chosen, back));
    }

    @Override
    protected String errorField() {
        return "hosts";
    }

    /** The hosts to work on, sorted by name, which is also the order of the work. */
    public MultiChoice<HostOption> hosts() {
        return hosts;
    }

    public ObjectProperty<Purpose> purpose() {
        return purpose;
    }

    /** The version that the servers must have afterwards, such as {@code 8.6}; empty accepts any version that is the same on all. */
    public StringProperty version() {
        return version;
    }

    /** Whether to fail back, so that the current masters are masters again at the end. */
    public BooleanProperty failBack() {
        return failBack;
    }

    /** Whether the chosen hosts of each zone are handed over together. */
    public BooleanProperty byZone() {
        return byZone;
    }

    /** Whether the plan restarts the servers itself, because they run on Kubernetes. */
    public ObservableValue<Boolean> evictsPods() {
        return evictsPods;
    }

    /** Whether {@link #byZone} applies. */
    public ObservableValue<Boolean> offersZones() {
        return hasZones.and(purpose.isEqualTo(Purpose.HOST));
    }

    private static String addressOf(String name, WizardSubject surveyed) {
        return surveyed.hosts().stream()
                .map(HostStatus::host)
                .filter(host -> host.name().equals(name))
                .map(Host::address)
                .findFirst()
                .orElse(name);
    }
}
