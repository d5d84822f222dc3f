/** Microbenchmarks of the codecs, the log, lanes, selectors and a message's path through a partition. */
@org.jspecify.annotations.NullMarked
package io.corduroy.micro;
