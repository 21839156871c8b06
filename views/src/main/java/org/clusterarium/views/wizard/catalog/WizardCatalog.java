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
import org.clusterarium.views.wizard.credentials.CertificatesViewModel;
import org.clusterarium.views.wizard.credentials.PasswordViewModel;
import org.clusterarium.views.wizard.failover.FailoverViewModel;
import org.clusterarium.views.wizard.importing.ImportViewModel;
import org.clusterarium.views.wizard.layout.AddShardViewModel;
import org.clusterarium.views.wizard.layout.RemoveShardViewModel;
import org.clusterarium.views.wizard.layout.ReplaceHostViewModel;
import org.clusterarium.views.wizard.layout.SpreadViewModel;
import org.clusterarium.views.wizard.maintenance.MaintenanceViewModel;
import org.clusterarium.views.wizard.rebalance.RebalanceViewModel;
import org.clusterarium.views.wizard.removenode.RemoveNodeViewModel;
import org.clusterarium.views.wizard.replicate.ReplicateViewModel;
import org.clusterarium.views.wizard.reshard.ReshardViewModel;
import org.clusterarium.views.wizard.restore.RestoreViewModel;

/** Makes the request of every wizard. {@link WizardForms} makes its pages. */
public final class WizardCatalog {

    private WizardCatalog() {}

    /**
     * Creates the request of a wizard.
     *
     * @param node the node that the user preselected
     * @param host the host that the user preselected
     */
    public static WizardRequest request(
            WizardKind kind, Optional<NodeId> node, Optional<String> host, Locale language) {
        return switch (kind) {
            case CREATE -> creation(List.of(), language);
            case ADD_NODE -> new AddNodeViewModel(node, host, language);
            case REMOVE_NODE -> new RemoveNodeViewModel(node, language);
            case ADD_SHARD -> new AddShardViewModel(language);
            case REMOVE_SHARD -> new RemoveShardViewModel(node, language);
            case REPLACE_HOST -> new ReplaceHostViewModel(host, language);
            case SPREAD -> new SpreadViewModel(language);
            case RESHARD -> new ReshardViewModel(node, language);
            case REBALANCE -> new RebalanceViewModel(language);
            case FAILOVER -> new FailoverViewModel(node, language);
            case MAINTENANCE -> new MaintenanceViewModel(host, language);
            case REPLICATE -> new ReplicateViewModel(node, language);
            case IMPORT -> new ImportViewModel(language);
            case PASSWORD -> new PasswordViewModel(language);
            case CERTIFICATES -> new CertificatesViewModel(language);
            case BACKUP -> new BackupViewModel(language);
            case RESTORE -> new RestoreViewModel(language);
        };
    }

    /** Creates the request of the wizard that creates a cluster, with these servers filled in. */
    public static WizardRequest creation(List<NodeAddress> servers, Locale language) {
        return new CreateViewModel(servers, language);
    }

    /** Creates the request of the wizard that adds a node, with the role of a master chosen. */
    public static WizardRequest newMaster(Locale language) {
        return AddNodeViewModel.ofMaster(language);
    }

    /** Creates the request of the wizard that adds a node, with a Sentinel chosen. */
    public static WizardRequest newSentinel(Locale language) {
        AddNodeViewModel request = new AddNodeViewModel(Optional.empty(), Optional.empty(), language);
        request.kind().set(AddNodeViewModel.Kind.SENTINEL);
        return request;
    }
}
