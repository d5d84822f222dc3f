package com.sun.jts.jtsxa;

import java.util.concurrent.Callable;

/** The class from which GlassFish and Payara complete a branch. */
public final class OTSResourceImpl {

    private OTSResourceImpl() {}

    public static <T> T complete(Callable<T> call) throws Exception {
        return call.call();
    }
}
