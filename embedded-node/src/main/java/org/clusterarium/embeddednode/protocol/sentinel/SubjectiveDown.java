package org.clusterarium.embeddednode.protocol.sentinel;

/** SDOWN: this Sentinel alone finds an instance down, because it has been silent for longer than {@code down-after-milliseconds}. */
final class SubjectiveDown {
    private final SentinelContext sentinel;

    SubjectiveDown(SentinelContext sentinel) {
        this.sentinel = sentinel;
    }

    void check(Instance instance) {
        boolean down = isSilent(instance) || (instance instanceof MonitoredMaster master && isUnusableAsMaster(master));
        if (down && !instance.subjectivelyDown) {
            instance.subjectivelyDown = true;
            instance.subjectivelyDownSince = sentinel.now();
            sentinel.events.warning("+sdown", instance);
        } else if (!down && instance.subjectivelyDown) {
            instance.subjectivelyDown = false;
            instance.scriptKillSent = false;
            sentinel.events.warning("-sdown", instance);
        }
        if (instance.subjectivelyDown) {
            sentinel.decideSoon(instance.master());
        }
    }

    private boolean isSilent(Instance instance) {
        InstanceLink link = instance.link;
        long since = link.unansweredSince != 0 ? link.unansweredSince : link.isConnected() ? 0 : link.aliveAt;
        return since != 0 && sentinel.now() - since > instance.master().settings.downAfterMillis;
    }

    /** Whether a master cannot take writes although it replies: it has reported the replica role, or been loading after a restart, for too long. */
    private boolean isUnusableAsMaster(MonitoredMaster master) {
        long now = sentinel.now();
        long timeout = master.settings.downAfterMillis + 2 * sentinel.millis(Timing.INFO_PERIOD);
        return (!master.reportsMaster && now - master.roleReportedAt > timeout)
                || (master.rebootedAt != 0 && now - master.rebootedAt > master.settings.rebootDownAfterMillis);
    }
}
