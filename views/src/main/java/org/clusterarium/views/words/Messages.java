package org.clusterarium.views.words;

import java.text.MessageFormat;
import java.util.Locale;
import java.util.ResourceBundle;

/**
 * Texts of one view package in the language of the window. A package {@code topology} keeps them beside its view in {@code Topology.properties} (English) and
 * {@code Topology_zh_CN.properties} (Simplified Chinese), in UTF-8. Any other language gets English, regardless of the system's language.
 */
public final class Messages {
    private final ResourceBundle bundle;
    private final Locale locale;
    private final boolean isMac = Shortcuts.isMac();

    private Messages(ResourceBundle bundle, Locale locale) {
        this.bundle = bundle;
        this.locale = locale;
    }

    /**
     * Texts of the package of a view, e.g. {@code Messages.of(TopologyView.class, "Topology", Locale.getDefault())}.
     *
     * @throws java.util.MissingResourceException if the package has no such bundle
     */
    public static Messages of(Class<?> owner, String name, Locale locale) {
        String path = owner.getPackageName() + "." + name;
        return new Messages(ResourceBundle.getBundle(path, bundleFor(locale), owner.getModule()), locale);
    }

    /**
     * The locale of the bundle to load. English is requested as the root locale. Otherwise the lookup would fall back to the system's language first, which a named
     * module cannot turn off.
     */
    private static Locale bundleFor(Locale locale) {
        return locale.getLanguage().equals(Locale.CHINESE.getLanguage()) ? Locale.SIMPLIFIED_CHINESE : Locale.ROOT;
    }

    public Locale locale() {
        return locale;
    }

    public boolean has(String key) {
        return bundle.containsKey(key);
    }

    /** The text of a key with {@code {0}} … replaced. On a Mac, the text of {@code key.mac} wins if there is one. */
    public String get(String key, Object... arguments) {
        String pattern = bundle.getString(isMac && has(key + ".mac") ? key + ".mac" : key);
        return arguments.length == 0 ? pattern : new MessageFormat(pattern, locale).format(arguments);
    }
}
