package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.SystemCommands;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.topology.NodeAddress;

/** Sends the applications to the side that takes their writes after a switch. Only for the thread of its {@link MigrationRun}. */
final class ClientRedirect {
    private final MigrationFolder folder;
    private final Progress progress;

    /** The master that applications must use, if the name of their side does not lead to it. */
    private Optional<String> movedMaster = Optional.empty();

    private List<NodeAddress> usedMasters = List.of();

    ClientRedirect(MigrationFolder folder, Progress progress) {
        this.folder = folder;
        this.progress = progress;
    }

    /** Tells applications where to write after each failover on their side since the switch. */
    void followMaster(Side used) {
        List<NodeAddress> masters = used.lastLayout().addresses();
        if (!masters.isEmpty()
                && !masters.equals(usedMasters)
                && folder.record().switches() > 0) {
            usedMasters = masters;
            noteMovedMaster(used, used.movedMaster());
        }
    }

    void noteMovedMaster(Side used, Optional<String> master) {
        if (master.isEmpty() && movedMaster.isPresent()) {
            progress.withdraw(Set.of(Kind.MASTER_MOVED));
        }
        boolean isNew = !master.equals(movedMaster);
        movedMaster = master;
        master.filter(any -> isNew)
                .ifPresent(address -> progress.note(Notice.of(Kind.MASTER_MOVED, used.name(), address)));
    }

    /** Runs the pending redirect command, if any. If the process dies before the record is saved, the command runs again. */
    void redirect(WriteAccess from, WriteAccess to, MigrationPreview preview) {
        Optional<String> command = folder.record().redirect();
        if (command.isEmpty()) {
            return;
        }
        String masters = from.side().lastLayout().addresses().stream()
                .map(NodeAddress::hostAndPort)
                .collect(Collectors.joining(","));
        try {
            if (!command.get().isBlank()) {
                SystemCommands.inShell(
                        command.get(),
                        Map.of(
                                "CLUSTERARIUM_FROM",
                                to.side().name(),
                                "CLUSTERARIUM_TO",
                                movedMaster.orElse(from.side().name()),
                                "CLUSTERARIUM_MASTERS",
                                masters),
                        "");
            }
        } catch (IOException | InterruptedException e) {
            throw new MigrationException(Kind.REDIRECT_FAILED, from.side().name(), String.valueOf(e.getMessage()));
        } finally {
            if (!to.closed().isEmpty()
                    || !preview.to().writeStop().usesRights()
                            && preview.to().refusedSwitch().isEmpty()) {
                to.dismissClients(preview.to().has(Ability.PAUSE_WRITES)).forEach(progress::note);
            }
            folder.save(folder.record().redirecting(Optional.empty()));
        }
    }
}
