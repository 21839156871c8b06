package org.clusterarium.model.parse;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The product and version number of a server. Prefer querying a server's capabilities to inferring them from this. */
public record ReportedVersion(Product product, int major, int minor, int patch) {

    /** Orders texts such as {@code redis 7.0.15} by their numbers. A text that is no version comes last. */
    public static final Comparator<String> OLDEST_FIRST = Comparator.comparing(
            text -> named(text).orElse(new ReportedVersion(Product.REDIS, Integer.MAX_VALUE, 0, 0)),
            Comparator.comparingInt(ReportedVersion::major)
                    .thenComparingInt(ReportedVersion::minor)
                    .thenComparingInt(ReportedVersion::patch));
    /** The product that a server reports. */
    public enum Product {
        REDIS,
        VALKEY,
        /** The node of {@code embedded-node}. */
        CLUSTERARIUM
    }

    private static final Pattern NUMBER =
            Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})(?:\\.([0-9]{1,4}))?(?:[^0-9].*)?");

    private static final Pattern TYPED =
            Pattern.compile("(?:(redis|valkey|clusterarium)[ -]*)?v?([0-9]{1,4}(?:\\.[0-9]{1,4}){1,2})");

    /** Reads the version from the server section of INFO; empty if it is missing. Valkey and our own node also report a redis_version, for compatibility. */
    public static Optional<ReportedVersion> of(InfoReply info) {
        return of(Product.CLUSTERARIUM, info.text("clusterarium_version"))
                .or(() -> of(Product.VALKEY, info.text("valkey_version")))
                .or(() -> of(Product.REDIS, info.text("redis_version")));
    }

    /** Formats a version for display, such as {@code Redis 7.0.15}; returns the text unchanged if it is not a version. */
    public static String displayText(String version) {
        return named(version).map(ReportedVersion::toString).orElse(version);
    }

    /** Whether a server that reports {@code redis 8.6.3} runs what is called {@code 8.6}, {@code 8.6.3} or {@code redis 8.6.3}. */
    public static boolean is(String reported, String wanted) {
        String number = wanted.contains(" ") ? reported : reported.substring(reported.indexOf(' ') + 1);
        return number.equals(wanted) || number.startsWith(wanted + ".");
    }

    /**
     * Reads a version that a user has typed, in the form that {@link #is} takes: {@code Valkey-9.1} becomes {@code valkey 9.1}.
     *
     * @return empty if the text is no version. A major number alone is none, because data formats change with minor releases
     */
    public static Optional<String> typed(String text) {
        return Optional.of(TYPED.matcher(text.strip().toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(found -> found.group(1) == null ? found.group(2) : found.group(1) + " " + found.group(2));
    }

    /**
     * Adds the product to a wanted version such as {@code 9.1}. That is the running product, unless only the other one has a release of this number.
     *
     * @param running such as {@code redis 8.8.0}
     */
    public static String withProduct(String wanted, String running) {
        if (wanted.contains(" ")) {
            return wanted;
        }
        String same = running.substring(0, running.indexOf(' ') + 1) + wanted;
        return Stream.of(same, "redis " + wanted, "valkey " + wanted)
                .filter(text ->
                        named(text).filter(ReportedVersion::isKnownRelease).isPresent())
                .findFirst()
                .orElse(same);
    }

    private boolean isKnownRelease() {
        return RdbVersions.of(this).isPresent()
                && (product != Product.VALKEY || isAtLeast(7, 2) && !(major == 8 && minor > 1));
    }

    /** Whether two servers can be nodes of one cluster. Since their versions 8.0, Redis and Valkey have each extended the cluster bus in their own way. */
    public boolean sharesBusWith(ReportedVersion other) {
        return !EnumSet.of(product, other.product).equals(EnumSet.of(Product.REDIS, Product.VALKEY))
                || major < 8
                || other.major < 8;
    }

    /** Whether a cluster node starts only with {@code tls-cluster yes} or {@code cluster-bus-port-protected-mode no}. */
    public boolean protectsBusByDefault() {
        return product == Product.REDIS && isAtLeast(8, 12);
    }

    /** Whether a master of this version can keep its writes paused after CLUSTER FAILOVER has made it a replica. Seen on 6.2.6. */
    public boolean staysPausedAfterFailover() {
        return major == 6 && minor == 2;
    }

    /** Parses product and number, such as {@code valkey 9.1.2}; empty if the text is not a version. */
    public static Optional<ReportedVersion> named(String text) {
        return Stream.of(Product.values())
                .filter(product -> text.startsWith(product.name().toLowerCase(Locale.ROOT) + " "))
                .findFirst()
                .flatMap(product ->
                        of(product, Optional.of(text.substring(product.name().length() + 1))));
    }

    private static Optional<ReportedVersion> of(Product product, Optional<String> number) {
        return number.map(NUMBER::matcher)
                .filter(Matcher::matches)
                .map(found -> new ReportedVersion(product, part(found, 1), part(found, 2), part(found, 3)));
    }

    private static int part(Matcher found, int group) {
        return found.group(group) == null ? 0 : Integer.parseInt(found.group(group));
    }

    /** Whether this version is the given one or later. The product is ignored. */
    public boolean isAtLeast(int otherMajor, int otherMinor) {
        return major > otherMajor || major == otherMajor && minor >= otherMinor;
    }

    /** Returns product and version as people write them, such as {@code Valkey 9.1.2}. */
    @Override
    public String toString() {
        String name = product.name();
        return name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT) + " " + major + "." + minor + "." + patch;
    }

    /**
     * Which versions of the RDB format a server writes and reads. These decide which server can replicate which, and which accepts keys from which by MIGRATE and
     * RESTORE: both are sent in this format, and a server refuses versions that it does not know.
     *
     * <p>Tested on redis 7.0.15, Redis 8.0.6 and 8.6.3, Valkey 8.1.1 and 9.1.2, in all combinations; the other numbers are those of {@code RDB_VERSION} in
     * {@code rdb.h}.
     *
     * @param written of files and of DUMP payloads
     * @param sent the oldest version in which a master sends its data to a replica that does not know {@code written}
     * @param read the newest version in the common numbering that it accepts; versions from 80 on are Valkey's own, and Valkey alone knows them
     */
    public record RdbVersions(int written, int sent, int read) {
        /** The newest version that both Redis and Valkey read. */
        public static final int SHARED = 11;

        private static final int FIRST_OF_VALKEY = 80;
        private static final int OF_REDIS_5 = 9;
        private static final int DUMP_FOOTER_BYTES = 10;

        /** The RDB versions of a server; empty for versions that are not in this table. Prefer {@link #ofDump} where the server can be asked. */
        public static Optional<RdbVersions> of(ReportedVersion server) {
            return switch (server.product()) {
                case REDIS -> ofRedis(server).map(version -> new RdbVersions(version, version, version));
                case VALKEY -> ofValkey(server);
                case CLUSTERARIUM -> Optional.of(new RdbVersions(10, 10, 13));
            };
        }

        /**
         * Returns the RDB versions that a server is guaranteed to support, judged by its version alone. A later release than those in the table still reads what the
         * last one of its product reads. Any other server is only known to read what every server since Redis 5 reads.
         *
         * @param version such as {@code redis 7.0.15}; can be empty
         */
        public static RdbVersions atLeast(String version) {
            return named(version)
                    .flatMap(server ->
                            of(server).or(() -> of(lastKnown(server.product())).filter(any -> server.isAtLeast(8, 0))))
                    .orElse(new RdbVersions(OF_REDIS_5, OF_REDIS_5, OF_REDIS_5));
        }

        private static ReportedVersion lastKnown(Product product) {
            return product == Product.VALKEY
                    ? new ReportedVersion(product, 9, 2, 0)
                    : new ReportedVersion(product, 8, 12, 0);
        }

        /**
         * The RDB versions of the server that has answered DUMP or FUNCTION DUMP with this payload: its last ten bytes are the version and a checksum.
         *
         * @return empty if it is too short
         */
        public static Optional<RdbVersions> ofDump(byte[] payload) {
            int at = payload.length - DUMP_FOOTER_BYTES;
            if (at < 0) {
                return Optional.empty();
            }
            int version = Byte.toUnsignedInt(payload[at]) | Byte.toUnsignedInt(payload[at + 1]) << Byte.SIZE;
            int common = version >= FIRST_OF_VALKEY ? SHARED : version;
            return Optional.of(new RdbVersions(version, common, common));
        }

        /**
         * Whether one server reads what another one writes, judged by their versions alone. A version that is not in the table proves nothing: only the same
         * product reads it, in the same or a later release. A later release still reads what all products share.
         *
         * @param reads compares two formats that are known: the reader's, then the writer's
         */
        public static boolean proves(
                ReportedVersion reader, ReportedVersion writer, BiPredicate<RdbVersions, RdbVersions> reads) {
            Optional<RdbVersions> read = of(reader);
            Optional<RdbVersions> written = of(writer);
            if (read.isPresent() && written.isPresent()) {
                return reads.test(read.get(), written.get());
            } else if (reader.product() == writer.product()) {
                return reader.isAtLeast(writer.major(), writer.minor());
            }
            return reader.isAtLeast(8, 0)
                    && written.filter(known -> known.written <= SHARED).isPresent();
        }

        /** The opposite of {@link #proves}, for texts such as {@code redis 7.0.15}; false if one of the servers has not reported its version. */
        public static boolean excludes(String reader, String writer, BiPredicate<RdbVersions, RdbVersions> reads) {
            return named(reader)
                    .flatMap(own -> named(writer).filter(other -> !proves(own, other, reads)))
                    .isPresent();
        }

        private static Optional<Integer> ofRedis(ReportedVersion server) {
            if (server.isAtLeast(8, 13)) {
                return Optional.empty();
            }
            if (server.isAtLeast(8, 9)) {
                return Optional.of(server.isAtLeast(8, 11) ? 17 : 15);
            }
            if (server.isAtLeast(8, 7)) {
                return Optional.of(14);
            }
            if (server.isAtLeast(8, 6)) {
                return Optional.of(13);
            }
            if (server.isAtLeast(7, 4)) {
                return Optional.of(12);
            }
            if (server.isAtLeast(7, 2)) {
                return Optional.of(11);
            }
            if (server.isAtLeast(7, 0)) {
                return Optional.of(10);
            }
            return server.isAtLeast(4, 0) ? Optional.of(server.isAtLeast(5, 0) ? 9 : 8) : Optional.empty();
        }

        private static Optional<RdbVersions> ofValkey(ReportedVersion server) {
            if (server.isAtLeast(9, 3)) {
                return Optional.empty();
            }
            if (server.isAtLeast(9, 2)) {
                return Optional.of(new RdbVersions(FIRST_OF_VALKEY + 1, SHARED, SHARED));
            }
            return Optional.of(
                    server.isAtLeast(9, 0) ? new RdbVersions(FIRST_OF_VALKEY, 11, 11) : new RdbVersions(11, 11, 11));
        }

        /** Whether MIGRATE from the source, or RESTORE of what it dumped, succeeds at this server. */
        public boolean acceptsKeysOf(RdbVersions source) {
            return reads(source.written);
        }

        /** Whether a full synchronisation from the master succeeds at this server. */
        public boolean canFollow(RdbVersions master) {
            return reads(master.written) || reads(master.sent);
        }

        /**
         * Whether a replica can copy all data of a master, now and later; true if one of them has not reported its version. A replica that reads only {@code sent}
         * follows until a key needs the newer format, such as a hash with fields that expire. Then it misses keys, although its link stays up.
         *
         * @param replica its product and number, such as {@code redis 7.0.15}
         * @param master its product and number
         */
        public static boolean canCopy(String replica, String master) {
            return !excludes(replica, master, (read, sent) -> read.reads(sent.written));
        }

        /** Whether this server accepts a value in that version of the format. */
        public boolean reads(int version) {
            return version <= read || version >= FIRST_OF_VALKEY && version <= written;
        }
    }
}
