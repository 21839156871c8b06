package org.clusterarium.model.text;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What a kind of step, finding, risk, fault or invariant is called in JSON answers, in files and in the keys of texts. Scripts and saved files rely on it, so it
 * must stay the same when the class is renamed. All names are listed in {@code docs/json.md}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface WireName {
    String value();
}
