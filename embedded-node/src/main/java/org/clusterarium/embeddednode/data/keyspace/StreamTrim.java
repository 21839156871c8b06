package org.clusterarium.embeddednode.data.keyspace;

import org.jspecify.annotations.Nullable;

/**
 * How to trim a stream's oldest entries ({@code streamAddTrimArgs}, t_stream.c).
 *
 * @param maxLen the number of entries to keep, if no minimum id is given
 * @param minId the smallest id to keep; null to trim by length
 * @param wholeNodes whether only whole nodes are removed ({@code ~}), so that more entries may stay
 * @param limit the maximum number of entries to remove; 0 for no limit
 */
public record StreamTrim(long maxLen, @Nullable StreamId minId, boolean wholeNodes, long limit) {}
