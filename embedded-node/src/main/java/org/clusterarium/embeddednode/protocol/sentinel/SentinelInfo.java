package org.clusterarium.embeddednode.protocol.sentinel;

import static org.clusterarium.embeddednode.data.command.InfoSections.field;

/** The section {@code sentinel} of INFO. */
final class SentinelInfo {
    private final SentinelContext sentinel;
    private final Scripts scripts;
    private final SimulatedFailure failure;

    SentinelInfo(SentinelContext sentinel, Scripts scripts, SimulatedFailure failure) {
        this.sentinel = sentinel;
        this.scripts = scripts;
        this.failure = failure;
    }

    String text() {
        StringBuilder text = new StringBuilder();
        field(text, "sentinel_masters", sentinel.state.masters.size());
        field(text, "sentinel_tilt", sentinel.tilt.isOn() ? 1 : 0);
        field(text, "sentinel_tilt_since_seconds", sentinel.tilt.seconds());
        field(text, "sentinel_running_scripts", scripts.running());
        field(text, "sentinel_scripts_queue_length", scripts.queued());
        field(text, "sentinel_simulate_failure_flags", failure.flags());
        int number = 0;
        for (MonitoredMaster master : sentinel.state.masters.values()) {
            field(text, "master" + number++, master(master));
        }
        return text.toString();
    }

    private String master(MonitoredMaster master) {
        String status = master.objectivelyDown ? "odown" : master.subjectivelyDown ? "sdown" : "ok";
        return "name=" + master.name + ",status=" + status + ",address="
                + sentinel.state.settings.announcedHost(master.address) + ":" + master.address.port() + ",slaves="
                + master.replicas.size() + ",sentinels=" + (master.sentinels.size() + 1);
    }
}
