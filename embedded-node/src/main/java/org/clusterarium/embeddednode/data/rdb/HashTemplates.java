package org.clusterarium.embeddednode.data.rdb;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.data.keyspace.MalformedListpackException;
import org.clusterarium.embeddednode.data.keyspace.PackedCursor;

/** The hash templates of a file of Redis 8.10 or later. A template has the field names that several hashes share, and these store only their values. */
final class HashTemplates {
    /** The template of a value that has none. */
    static final Template NONE = new Template(0, new byte[0]);

    /** The bytes of a listpack that hold its header and the id of its template. */
    static final int HEAD_WITH_ID = 16;

    private static final int NAMES_IN_LISTPACK = 0;
    private static final int NAMES_IN_STRINGS = 1;

    private final Map<Long, Template> byId = new HashMap<>();

    /** @param names as they precede the values in a DUMP payload */
    @SuppressWarnings("ArrayRecordComponent") // never compared, and copied into each payload
    record Template(long fields, byte[] names) {}

    /** Reads what follows {@link RdbFormat#HASH_TEMPLATE}. */
    void read(RdbInput in) {
        long id = in.readLength();
        long fields = in.readLength();
        RdbOutput names = new RdbOutput();
        names.writeLength(NAMES_IN_STRINGS);
        names.writeLength(fields);
        for (long left = fields; left > 0; left--) {
            names.writeBlob(in.readString());
        }
        if (fields == 0 || byId.put(id, new Template(fields, names.toArray())) != null) {
            throw in.damaged("Hash template " + id + " is empty or defined twice");
        }
    }

    Template get(long id, RdbInput where) {
        Template template = byId.get(id);
        if (template == null) {
            throw where.damaged("Hash template " + id + " is missing");
        }
        return template;
    }

    /** The template of the listpack that has just been skipped. */
    Template ofListpack(RdbInput in) {
        try {
            return get(PackedCursor.firstNumber(in.head), in);
        } catch (MalformedListpackException damage) {
            throw in.damaged("Hash without the id of its template");
        }
    }

    /** Reads the hash in a DUMP payload: fields and values in turn. */
    static List<byte[]> pairs(RdbInput in, int type) {
        long form = in.readLength();
        if (form != NAMES_IN_LISTPACK && form != NAMES_IN_STRINGS) {
            throw in.damaged("Hash template of unknown form " + form);
        }
        List<byte[]> names = form == NAMES_IN_LISTPACK
                ? ValueReader.Listpack.elements(in.readString())
                : strings(in, in.readItemCount());
        // a listpack begins with the id that the template has on its server
        List<byte[]> values = type == RdbFormat.TYPE_TEMPLATE_LISTPACK
                ? ValueReader.Listpack.elements(in.readString()).stream()
                        .skip(1)
                        .toList()
                : strings(in, names.size());
        if (values.size() != names.size()) {
            throw in.damaged("Hash that does not fit its template");
        }
        List<byte[]> pairs = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            pairs.add(names.get(i));
            pairs.add(values.get(i));
        }
        return pairs;
    }

    private static List<byte[]> strings(RdbInput in, long count) {
        List<byte[]> strings = new ArrayList<>();
        for (long left = count; left > 0; left--) {
            strings.add(in.readString());
        }
        return strings;
    }
}
