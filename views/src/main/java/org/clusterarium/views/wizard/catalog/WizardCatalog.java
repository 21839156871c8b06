package org.clusterarium.views.wizard.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.addnode.AddNodeViewModel;
import org.clusterarium.views.wizard.backup.BackupViewModel;
import org.clusterarium.views.wizard.create.CreateViewModel;
import org.clusterarium.views.wizard.failover.FailoverViewModel;
import org.clusterarium.views.wizard.importing.ImportViewModel;
import org.clusterarium.views.wizard.maintenance.MaintenanceViewModel;
import org.clusterarium.views.wizard.rebalance.RebalanceViewModel;
import org.clusterarium.views.wizard.removenode.RemoveNodeViewModel;
import org.clusterarium.views.wizard.replicate.ReplicateViewModel;
import org.clusterarium.views.wizard.reshard.ReshardViewModel;
import org.clusterarium.views.wizard.restore.RestoreViewModel;

/** Makes the request of every wizard. {@link WizardForms} makes its pages. */
public final class WizardCatalog {
    /** In the place of a host's name: {@link WizardKind#ADD_NODE} begins with a new host. */
    public static final String NEW_HOST = AddNodeViewModel.NEW_HOST;

    private WizardCatalog() {}

    /**
     * A fresh request.
     *
     * @param node that the person pointed at
     * @param host that the person pointed at
     */
    public static WizardRequest request(
            WizardKind kind, Optional<NodeId> node, Optional<String> host, Locale language) {
        return switch (kind) {
            case CREATE -> creation(List.of(), language);
            case ADD_NODE -> new AddNodeViewModel(host, language);
            case REMOVE_NODE -> new RemoveNodeViewModel(node, language);
            case RESHARD -> new ReshardViewModel(node, language);
            case REBALANCE -> new RebalanceViewModel(language);
            case FAILOVER -> new FailoverViewModel(node, language);
            case MAINTENANCE -> new MaintenanceViewModel(host, language);
            case REPLICATE -> new ReplicateViewModel(node, language);
            case IMPORT -> new ImportViewModel(language);
            case BACKUP -> new BackupViewModel(language);
            case RESTORE -> new RestoreViewModel(language);
        };
    }

    /** A fresh request to make a cluster, of these servers among others. */
    public static WizardRequest creation(List<NodeAddress> servers, Locale language) {
        return new CreateViewModel(servers, language);
    }
}
