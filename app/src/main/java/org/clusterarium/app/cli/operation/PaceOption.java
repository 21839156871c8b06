package org.clusterarium.app.cli.operation;

import org.clusterarium.model.operation.OperationPace;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --throttle} option: how many keys may move per second, like the pace setting in the window. */
final class PaceOption {
    @Option(
            names = "--throttle",
            paramLabel = "KEYS/S",
            converter = Converter.class,
            description = {
                "Maximum number of keys moved per second, 0 for no limit (default).",
                "Atomic slot migration ignores it. The plan says where."
            })
    OperationPace pace = OperationPace.FULL;

    /** Parses a number of keys per second. */
    static final class Converter implements ITypeConverter<OperationPace> {
        @Override
        public OperationPace convert(String text) {
            try {
                return new OperationPace(Long.parseLong(text));
            } catch (IllegalArgumentException notOne) {
                throw new TypeConversionException(
                        "'" + text + "' is no number of keys per second, such as 5000; 0 is no limit");
            }
        }
    }
}
