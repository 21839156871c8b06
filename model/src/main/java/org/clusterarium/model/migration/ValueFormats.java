package org.clusterarium.model.migration;

import java.util.List;
import java.util.Set;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;

/**
 * The value encodings that the masters of one side write and accept.
 *
 * @param masters their versions of the RDB format
 * @param isNewer whether one of them can write forms of values that this program does not know
 * @param features that all of them have
 * @param convertsBitmaps whether one of them has {@code bitmap-default-roaring yes}
 */
public record ValueFormats(
        List<RdbVersions> masters, boolean isNewer, Set<DataFeature> features, boolean convertsBitmaps) {
    public ValueFormats {
        masters = List.copyOf(masters);
        features = Set.copyOf(features);
    }

    public boolean has(DataFeature feature) {
        return features.contains(feature);
    }

    /** The features of the other side that these masters lack. */
    public List<DataFeature> lackedOf(ValueFormats other) {
        return other.features.stream().filter(feature -> !has(feature)).sorted().toList();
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
