/** Compares providers in alternating rounds, with servers and clients in separate processes. */
@org.jspecify.annotations.NullMarked
package io.corduroy.load.bench;
