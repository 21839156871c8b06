package org.clusterarium.views.wizard.layout;

import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that adds a shard. The first page checks its servers. */
public final class AddShardViewModel extends WizardRequest {
    private final NewServers servers;

    public AddShardViewModel(Locale language) {
        super("add-shard", 2, Messages.of(AddShardViewModel.class, "AddShard", language));
        servers = new NewServers(language);
        watch(servers::forget, servers.addresses());
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        servers.fill(surveyed);
    }

    @Override
    protected CompletionStage<Void> checkFirstPage() {
        WizardSubject surveyed = subject().orElseThrow();
        if (surveyed.lab().isEmpty() && servers.addresses().get().isBlank()) {
            throw new IllegalArgumentException(texts().get("missing"));
        }
        ClusterTopology now = surveyed.picture().topology();
        long usualSize =
                Math.max(1, now.memberCount() / Math.max(1, now.masters().size()));
        return servers.check(surveyed, usualSize, 0).thenRun(this::changed);
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        return servers.checked()
                .map(found -> planned(() -> LayoutPlanner.addShard(surveyed.picture(), found.servers())))
                .orElseGet(() -> surveyed.lab().isPresent()
                        ? () -> new WizardDraft.Missing(texts().get("missing.lab"))
                        : missing());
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

    public NewServers servers() {
        return servers;
    }
}
