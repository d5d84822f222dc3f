/** Internal: administrative requests on one partition. Not thread-safe. */
@NullMarked
package io.corduroy.broker.admin;

import org.jspecify.annotations.NullMarked;
