package org.clusterarium.model.serverlog;

import java.util.List;
import org.clusterarium.model.recording.Recording;

/**
 * The result of reading server logs.
 *
 * @param recording what happened; it can be played like any other recording
 * @param servers the servers whose logs were read, by address or file
 * @param incidents the worst first; empty if no line that this program understands shows one
 * @param gaps what the logs do not show
 */
public record LogReport(Recording recording, List<String> servers, List<LogIncident> incidents, List<LogGap> gaps) {
    public LogReport {
        servers = List.copyOf(servers);
        incidents = List.copyOf(incidents);
        gaps = List.copyOf(gaps);
    }
}
