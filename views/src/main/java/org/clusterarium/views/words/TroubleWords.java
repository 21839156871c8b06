package org.clusterarium.views.words;

import java.util.Locale;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Why a node gives no usable answer, and what to do about it, in words. */
public final class TroubleWords {
    private final Messages texts;

    public TroubleWords(Locale language) {
        this.texts = Messages.of(TroubleWords.class, "Troubles", language);
    }

    /** The English text of {@link #full}, for the command line and for exceptions. */
    public static String inEnglish(Trouble trouble) {
        return new TroubleWords(Locale.ENGLISH).full(trouble);
    }

    /** What happened, with the address. */
    public String what(Trouble trouble) {
        return texts.get("trouble." + trouble.kind().name(), trouble.node().hostAndPort());
    }

    /** What to do. */
    public String remedy(TroubleKind kind) {
        return texts.get("remedy." + kind.name());
    }

    /** The problem and its remedy in one paragraph, with the underlying error message if there is one. */
    public String full(Trouble trouble) {
        String detailText = trouble.detail().isBlank() ? "" : " (" + detail(trouble.detail()) + ")";
        return what(trouble) + detailText + " " + remedy(trouble.kind());
    }

    /** Why a request to Kubernetes has failed, with the remedy if the kind of failure is known. */
    public String ofKubernetes(Throwable failure) {
        return Failures.cause(failure) instanceof Trouble.TroubleException known
                ? full(new Trouble(new NodeAddress("", 0, 0), known.kind(), Failures.message(known), 0))
                : new ReasonWords(texts.locale(), NodeId::shortForm).of(failure);
    }

    /** Translates this program's own words for a missing reply, which replies and journals keep in English. Other texts stay as they are. */
    public String detail(String text) {
        String key = "detail." + text.replace(' ', '_');
        return text.contains(" ") && texts.has(key) ? texts.get(key) : text;
    }
}
