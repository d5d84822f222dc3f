package io.corduroy.http.transport;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.TooLongHttpHeaderException;

/** Limits the number of headers or trailers in a request: a short line takes thirty times its size in memory. */
final class LimitedHeaders implements HttpHeadersFactory {
    private static final int MAX_COUNT = 200;

    @Override
    public HttpHeaders newHeaders() {
        return new DefaultHttpHeaders() {
            @Override
            public HttpHeaders add(CharSequence name, Object value) {
                if (size() >= MAX_COUNT) {
                    throw new TooLongHttpHeaderException("more than " + MAX_COUNT + " headers");
                }
                return super.add(name, value);
            }
        };
    }

    @Override
    public HttpHeaders newEmptyHeaders() {
        return newHeaders();
    }
}
