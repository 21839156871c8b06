package org.clusterarium.embeddednode.driver;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * One read buffer for all clients of a node, like redis-server's query buffer; each read overwrites the previous one. Use it only for handlers that consume and
 * release the buffer before they return.
 */
final class SharedReadBuffer extends DefaultMaxMessagesRecvByteBufAllocator {
    private static final int SIZE = 64 * 1024;

    private @Nullable ByteBuf buffer;

    @Override
    @SuppressWarnings("deprecation")
    public Handle newHandle() {
        return new MaxMessageHandle() {
            @Override
            public int guess() {
                return SIZE;
            }

            @Override
            public ByteBuf allocate(ByteBufAllocator alloc) {
                return shared().clear().retain();
            }
        };
    }

    private ByteBuf shared() {
        if (buffer == null) {
            buffer = Unpooled.directBuffer(SIZE, SIZE);
        }
        return buffer;
    }

    /** Frees the buffer; call it after the last read. */
    void release() {
        if (buffer != null) {
            buffer.release();
        }
    }
}
