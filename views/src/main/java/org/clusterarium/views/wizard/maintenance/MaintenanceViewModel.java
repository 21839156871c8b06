package org.clusterarium.views.wizard.maintenance;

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
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.views.wizard.NodeOption;
import org.clusterarium.views.wizard.Ticks;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** What for and on which hosts a person works, one after the other, and whether the masters come back in the end. */
public final class MaintenanceViewModel extends WizardRequest {
    /** What the servers are stopped for. */
    public enum Purpose {
        /** A host at a time, which is the quickest. */
        HOST,
        /** A server at a time: no replica has to copy the data of a newer master. */
        VERSION,
        /** A server at a time, so that a mistake is found before it reaches a master. */
        SETTINGS
    }

    /** A host and what is on it. */
    public record HostOption(String name, int masters, int replicas) {}

    private final Ticks<HostOption> hosts = new Ticks<>(HostOption::name, this::changed);
    private final BooleanProperty failBack = new SimpleBooleanProperty(true);
    private final ObjectProperty<Purpose> purpose = new SimpleObjectProperty<>(Purpose.HOST);
    private final StringProperty version = new SimpleStringProperty("");
    private Optional<String> wanted;
    private boolean isFilled;

    /** @param wanted the host that the person pointed at */
    public MaintenanceViewModel(Optional<String> wanted, Locale language) {
        super("maintenance", 1, Messages.of(MaintenanceViewModel.class, "Maintenance", language));
        this.wanted = wanted;
        watch(failBack, purpose, version);
        // going back costs another failover of each master, for which only work on hosts has a reason
        purpose.subscribe((before, after) -> failBack.set(after == Purpose.HOST));
    }

    @Override
    protected void fill(WizardSubject looked) {
        Map<String, HostOption> known = new TreeMap<>();
        for (NodeOption node : looked.nodes(any -> true)) {
            HostOption before = known.getOrDefault(node.host(), new HostOption(node.host(), 0, 0));
            known.put(
                    node.host(),
                    new HostOption(
                            node.host(),
                            before.masters() + (node.isMaster() ? 1 : 0),
                            before.replicas() + (node.isMaster() ? 0 : 1)));
        }
        hosts.offer(List.copyOf(known.values()));
        if (!isFilled && known.size() == 1) {
            // no replica could take over while the whole host is away
            hosts.ticked(known.values().iterator().next()).set(true);
            purpose.set(Purpose.SETTINGS);
        }
        isFilled = true;
        wanted.map(known::get).ifPresent(host -> hosts.ticked(host).set(true));
        wanted = Optional.empty();
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject looked) {
        List<String> chosen = hosts.chosen().stream().map(HostOption::name).toList();
        boolean back = failBack.get();
        boolean single = purpose.get() != Purpose.HOST;
        String wantedVersion = purpose.get() == Purpose.VERSION ? version.get().strip() : "";
        return chosen.isEmpty()
                ? missing()
                : planned(() -> single
                        ? MaintenancePlanner.nodeByNode(looked.picture(), chosen, back, wantedVersion)
                        : MaintenancePlanner.plan(looked.picture(), chosen, back));
    }

    @Override
    protected String blamed() {
        return "hosts";
    }

    /** In order of name, which is the order of the work. */
    public Ticks<HostOption> hosts() {
        return hosts;
    }

    public ObjectProperty<Purpose> purpose() {
        return purpose;
    }

    /** That the servers shall have afterwards, such as {@code 8.6}; empty for any, the same on all. */
    public StringProperty version() {
        return version;
    }

    /** Whether those that are masters now shall be masters in the end. */
    public BooleanProperty failBack() {
        return failBack;
    }
}
