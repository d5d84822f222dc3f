/** The machine's limit: a server and a client that do only what a durable message needs. */
@org.jspecify.annotations.NullMarked
package io.corduroy.load.bare;
