package org.clusterarium.embeddednode.data.rdb;

/** An RDB image that cannot be read; the message says what is wrong and at which byte. Costs no stack trace. */
public final class RdbFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why a file cannot be read. */
    public enum Kind {
        DAMAGED,
        /** The file shows no damage, but has a value type that the reader does not know or cannot store. */
        NEWER,
        /** The file is an append-only file or a part of one, so some keys exist only as commands. */
        APPEND_ONLY,
        /** The file is compressed with gzip. */
        COMPRESSED,
        /** Valkey has written the file with {@code rdbcompression zstd}, which needs a special build. */
        ZSTD
    }

    private final Kind kind;

    /**
     * Reports a damaged image.
     *
     * @param offset the position in the image, in bytes
     */
    public RdbFormatException(String what, long offset) {
        this(Kind.DAMAGED, what + " at offset " + offset);
    }

    RdbFormatException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
