package org.clusterarium.embeddednode.data.command;

import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** DEBUG PROTOCOL: a fixed reply of each type of RESP3. Client libraries test their parsers with them. */
final class ProtocolSamples {
    private static final String BIG_NUMBER = "1234567999999999999999999999999999999";

    private ProtocolSamples() {}

    static void reply(CommandCall call) {
        ReplyWriter reply = call.reply();
        String type = Arguments.text(call.args()[2]).toLowerCase(Locale.ROOT);
        switch (type) {
            case "string" -> reply.bulk("Hello World");
            case "integer" -> reply.integer(12345);
            case "double" -> reply.floating(3.141);
            case "bignum" -> either(reply, "$" + BIG_NUMBER.length() + "\r\n" + BIG_NUMBER, "(" + BIG_NUMBER);
            case "null" -> reply.nullBulk();
            case "array", "set" -> {
                IntConsumer header = type.equals("set") ? reply::set : reply::array;
                header.accept(3);
                IntStream.range(0, 3).forEach(reply::integer);
            }
            case "map" -> {
                reply.map(3);
                IntStream.range(0, 3).forEach(key -> {
                    reply.integer(key);
                    truth(reply, key == 1);
                });
            }
            case "attrib" -> attribute(reply);
            case "push" -> push(reply);
            case "true", "false" -> truth(reply, type.equals("true"));
            case "verbatim" -> reply.verbatim("This is a verbatim\nstring");
            default ->
                throw new CommandError("ERR Wrong protocol type name. Please use one of the following: "
                        + "string|integer|double|bignum|null|array|set|map|attrib|push|verbatim|true|false");
        }
    }

    private static void truth(ReplyWriter reply, boolean value) {
        either(reply, value ? ":1" : ":0", value ? "#t" : "#f");
    }

    private static void either(ReplyWriter reply, String resp2, String resp3) {
        reply.raw(Arguments.bytes((reply.protocol() == 2 ? resp2 : resp3) + "\r\n"));
    }

    private static void attribute(ReplyWriter reply) {
        if (reply.protocol() == 3) {
            reply.raw(Arguments.bytes("|1\r\n"));
            reply.bulk("key-popularity");
            reply.array(2);
            reply.field("key:123", 90);
        }
        reply.bulk("Some real reply following the attribute");
    }

    private static void push(ReplyWriter reply) {
        if (reply.protocol() == 2) {
            throw new CommandError("ERR RESP2 is not supported by this command");
        }
        reply.push(2);
        reply.field("server-cpu-usage", 42);
        reply.bulk("Some real reply following the push reply");
    }
}
