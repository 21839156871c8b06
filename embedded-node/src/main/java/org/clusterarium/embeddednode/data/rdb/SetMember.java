package org.clusterarium.embeddednode.data.rdb;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.resp.Decimal;

/**
 * A member of a set of Redis 8.12, which can have its own expiry.
 *
 * @param expireAtMillis Unix time, or {@link KeyspaceVisitor#NO_EXPIRY}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record SetMember(byte[] name, long expireAtMillis) {
    static boolean isTypeOf(int type) {
        return type == RdbFormat.TYPE_SET_LISTPACK_MEMBER_TTL || type == RdbFormat.TYPE_SET_MEMBER_TTL;
    }

    /** Reads all members of a set that has one of the two types with expiries. In both, 0 stands for no expiry. */
    static List<SetMember> read(RdbInput in, int type) {
        long earliestExpiry = in.readLittleEndian(8);
        List<SetMember> members = new ArrayList<>();
        if (type == RdbFormat.TYPE_SET_MEMBER_TTL) {
            for (long left = in.readItemCount(); left > 0; left--) {
                long offset = in.readUnsigned();
                members.add(new SetMember(
                        in.readString(), offset == 0 ? KeyspaceVisitor.NO_EXPIRY : earliestExpiry + offset - 1));
            }
            return members;
        }
        List<byte[]> pairs = ValueReader.Listpack.elements(in.readString());
        for (int i = 0; i < pairs.size(); i += 2) {
            if (i + 1 == pairs.size() || !Decimal.isLong(pairs.get(i + 1))) {
                throw in.damaged("Set member without an expiry");
            }
            long millis = Decimal.toLong(pairs.get(i + 1));
            members.add(new SetMember(pairs.get(i), millis == 0 ? KeyspaceVisitor.NO_EXPIRY : millis));
        }
        return members;
    }

    boolean expires() {
        return expireAtMillis != KeyspaceVisitor.NO_EXPIRY;
    }
}
