/** Internal: admits client commands and routes them to their handlers. */
@NullMarked
package io.corduroy.broker.command;

import org.jspecify.annotations.NullMarked;
