package org.clusterarium.embeddednode.core;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What a script declares in its shebang, or a function when it is registered (scripts_flags_def, script.c). */
public enum ScriptFlag {
    NO_WRITES,
    ALLOW_OOM,
    ALLOW_STALE,
    NO_CLUSTER,
    ALLOW_CROSS_SLOT_KEYS;

    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** Returns the flag as scripts write it, such as {@code no-writes}. */
    public String word() {
        return word;
    }

    /** The flag with this name; null for an unknown one. */
    public static @Nullable ScriptFlag of(String word) {
        for (ScriptFlag flag : values()) {
            if (flag.word.equals(word)) {
                return flag;
            }
        }
        return null;
    }
}
