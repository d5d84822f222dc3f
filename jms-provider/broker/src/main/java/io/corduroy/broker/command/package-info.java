/** Internal: admits client commands and routes them to their handlers. Runs on the partition's thread. */
@NullMarked
package io.corduroy.broker.command;

import org.jspecify.annotations.NullMarked;
