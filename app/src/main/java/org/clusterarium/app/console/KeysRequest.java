package org.clusterarium.app.console;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;

/**
 * Whose keys shall be added up.
 *
 * @param servers whose data are read; empty for none
 * @param since an earlier file or report to compare with
 */
public record KeysRequest(List<File> files, Optional<ConnectionRequest> servers, Optional<Path> since) {
    /**
     * A file with keys.
     *
     * @param name as it was typed
     * @param host where it is; empty for this machine
     */
    public record File(String name, Optional<SshSettings> host, String path) {}
}
