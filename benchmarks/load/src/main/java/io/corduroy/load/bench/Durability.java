package io.corduroy.load.bench;

/** When the server confirms a persistent message. It is the same for every provider. */
enum Durability {
    /** After fsync. */
    FSYNC,
    /** After the write to the page cache. */
    OS
}
