package org.clusterarium.app.engine.storage;

import java.util.HexFormat;

/**
 * A prefix that keeps {@code Orders} and {@code orders} apart where the system ignores case. It also keeps a file from having a name that Windows
 * reserves, such as {@code aux}.
 */
final class CaseTag {
    private CaseTag() {}

    /** Returns a tag that is equal in every version of Java, which specifies the hash code of strings. URL encoding never leaves an {@code @} in a name. */
    static String of(String name) {
        return HexFormat.of().toHexDigits(name.hashCode()) + "@";
    }
}
