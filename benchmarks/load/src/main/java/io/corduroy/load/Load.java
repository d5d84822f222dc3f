package io.corduroy.load;

/** One kind of measured workload. */
interface Load {

    Result run() throws Exception;
}
