package org.clusterarium.views.scene;

import java.util.Locale;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.views.theme.Token;

/** The kinds of cluster bus and Sentinel messages that the legend distinguishes. Failover messages are declared in the order in which they are sent. */
public enum MessageKind {
    PING(Token.MUTED),
    PONG(Token.MUTED),

    /** A Sentinel publishes who it is and which server is the master; the server passes that on to the other Sentinels. */
    HELLO(Token.MUTED),

    /** A master answers the INFO of a Sentinel. */
    INFO(Token.MUTED),

    MEET(Token.MESSAGE_MEET),
    FAIL(Token.MESSAGE_FAIL),
    /** A Sentinel asks another whether it considers a master down. */
    IS_DOWN(Token.MESSAGE_UPDATE),
    /** A Sentinel replies that it also considers the master down. */
    DOWN(Token.MESSAGE_FAIL),
    AUTH_REQUEST(Token.MESSAGE_AUTH_REQUEST),
    AUTH_ACK(Token.MESSAGE_AUTH_ACK),
    /** The leader of the Sentinels sends REPLICAOF NO ONE. */
    PROMOTE(Token.MESSAGE_PUBLISH),
    /** The leader of the Sentinels reconfigures another replica to follow the new master. */
    FOLLOW(Token.MESSAGE_PUBLISH),
    UPDATE(Token.MESSAGE_UPDATE),
    /** Published messages, manual failover and modules. */
    OTHER(Token.MESSAGE_OTHER);

    private final Token colour;

    MessageKind(Token colour) {
        this.colour = colour;
    }

    /** The kind that shows a type of message. */
    public static MessageKind of(BusMessageType type) {
        return switch (type) {
            case PING -> PING;
            case PONG -> PONG;
            case MEET -> MEET;
            case FAIL -> FAIL;
            case FAILOVER_AUTH_REQUEST -> AUTH_REQUEST;
            case FAILOVER_AUTH_ACK -> AUTH_ACK;
            case UPDATE -> UPDATE;
            case PUBLISH, PUBLISHSHARD, MFSTART, MODULE -> OTHER;
        };
    }

    /** Whether this kind is sent on a cluster's bus, or else among Sentinels and their servers. */
    public boolean isSent(boolean onBus) {
        return switch (this) {
            case PING, PONG, AUTH_REQUEST, AUTH_ACK -> true;
            case MEET, FAIL, UPDATE, OTHER -> onBus;
            case HELLO, INFO, IS_DOWN, DOWN, PROMOTE, FOLLOW -> !onBus;
        };
    }

    public Token colour() {
        return colour;
    }

    /** Whether this is routine traffic. All other kinds change something. */
    public boolean isGossip() {
        return this == PING || this == PONG || this == HELLO || this == INFO;
    }

    /** Style class of its mark in the legend, e.g. {@code auth-ack}. */
    public String styleClass() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
