package org.clusterarium.model.migration;

import java.util.List;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;

/**
 * The value encodings that the masters of one side write and accept.
 *
 * @param masters their versions of the RDB format
 * @param isNewer whether one of them can write forms of values that this program does not know
 * @param hasArrays whether all of them can store the arrays of Redis 8.8
 */
public record ValueFormats(List<RdbVersions> masters, boolean isNewer, boolean hasArrays) {
    public ValueFormats {
        masters = List.copyOf(masters);
    }

    /** Whether all masters accept values in this version of the RDB format. */
    public boolean reads(int format) {
        return masters.stream().allMatch(master -> master.reads(format));
    }

    /** Whether the source can have values that this program cannot convert and these masters cannot read. */
    boolean mayRefuseValuesOf(ValueFormats source) {
        return source.isNewer && !source.masters.stream().allMatch(master -> reads(master.written()));
    }
}
