package org.clusterarium.model.availability;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.clusterarium.model.availability.Evidence.Contact;
import org.clusterarium.model.availability.Evidence.NoAnswer;
import org.clusterarium.model.availability.Evidence.Sight;

/** The rule for a master that gives this program no usable answer. */
final class Loss {
    private record Witnessed(Span at, Sight sight) {}

    private Loss() {}

    /** Returns the refusal that the silence of a master proves; empty if clients may still reach it. */
    static Optional<Proof> judge(Dossier master, Claims claims) {
        return master.silence().flatMap(silence -> switch (silence.kind()) {
            case LOGIN -> Optional.empty();
            case LOADING -> Optional.of(Rules.refusal(Cause.LOADING, master, silence.at()));
            case BUSY -> Optional.of(Rules.refusal(Cause.BUSY, master, silence.at()));
            case TOO_MANY_CLIENTS -> Optional.of(Rules.refusal(Cause.CONNECTIONS, master, silence.at()));
            case HALTED ->
                Optional.of(lost(
                        master,
                        silence.at(),
                        new Span(
                                Math.min(
                                        lastAnswerMicros(master),
                                        master.firstSilence().latestMicros()),
                                master.firstSilence().latestMicros())));
            case UNREACHED -> witnessed(master, silence, claims);
        });
    }

    /** A witness has lost the master, and none reaches it. The start lies between its last sign of life and the first question that a witness missed after that. */
    private static Optional<Proof> witnessed(Dossier master, NoAnswer silence, Claims claims) {
        List<Witnessed> sights = claims.witnesses().stream()
                .flatMap(witness -> witness
                        .sightOf(master.node())
                        .flatMap(sight -> witness.report(claims.now()).map(said -> new Witnessed(said.at(), sight)))
                        .stream())
                .filter(one -> one.at().latestMicros() >= master.firstSilence().earliestMicros())
                .toList();
        Optional<Span> losses = sights.stream()
                .filter(one -> one.sight().contact() == Contact.LOST)
                .map(Witnessed::at)
                .reduce(Span::with);
        if (sights.stream().anyMatch(one -> one.sight().contact() == Contact.REACHES)) {
            return Optional.empty();
        }
        long aliveMicros = sights.stream()
                .flatMapToLong(one -> one.sight().aliveMicros().stream())
                .reduce(lastAnswerMicros(master), Math::max);
        return losses.map(silence.at()::with).map(at -> {
            long missedMicros = sights.stream()
                    .flatMapToLong(one -> one.sight().missedMicros().stream())
                    .filter(micros -> micros >= aliveMicros)
                    .reduce(at.latestMicros(), Math::min);
            long latestMicros = LongStream.of(
                            aliveMicros, missedMicros, master.firstSilence().earliestMicros())
                    .max()
                    .orElseThrow();
            return lost(master, at, new Span(aliveMicros, latestMicros));
        });
    }

    private static long lastAnswerMicros(Dossier master) {
        return master.lastRole().map(role -> role.at().earliestMicros()).orElse(0L);
    }

    private static Proof lost(Dossier master, Span at, Span began) {
        return new Proof(new Service.Refused(Cause.LOST, Optional.of(master.node())), at, Optional.of(began));
    }
}
