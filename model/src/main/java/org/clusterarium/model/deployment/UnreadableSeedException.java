package org.clusterarium.model.deployment;

/** An address that {@link SeedText} cannot read. The message is English; the window words the {@link #mistake} in its own language. */
public final class UnreadableSeedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final Mistake mistake;
    private final String quote;

    /** What is wrong with the text. */
    public enum Mistake {
        SEPARATOR("In a URI, write a space, comma or semicolon of the password as %20, %2C or %3B"),
        SCHEME("Addresses begin with redis://, rediss://, valkey:// or valkeys://, not with "),
        HOST("Not an address (host:port): "),
        NUMBER("A number alone is not an address. Write host:port, with a colon"),
        PORT("The port must be a number from 1 to 65535: ");

        private final String beforeQuote;

        Mistake(String beforeQuote) {
            this.beforeQuote = beforeQuote;
        }
    }

    UnreadableSeedException(Mistake mistake, String quote) {
        super(mistake.beforeQuote + quote);
        this.mistake = mistake;
        this.quote = quote;
    }

    public Mistake mistake() {
        return mistake;
    }

    /** The wrong part of the text, without any password; empty if the message quotes nothing. */
    public String quote() {
        return quote;
    }
}
