package org.clusterarium.model.serverlog;

import org.jspecify.annotations.Nullable;

/**
 * A remark with its context. Its time is corrected for a wrong clock.
 *
 * @param master of the writer at that moment; null if it was a master, or if its log does not tell
 */
record Entry(Identity by, Remark remark, @Nullable Identity master) {
    long micros() {
        return remark.micros();
    }

    RemarkKind kind() {
        return remark.kind();
    }

    boolean is(RemarkKind... kinds) {
        for (RemarkKind kind : kinds) {
            if (remark.kind() == kind) {
                return true;
            }
        }
        return false;
    }

    LogIncident.Evidence evidence() {
        return new LogIncident.Evidence(micros(), by.name(), remark.quote());
    }
}
