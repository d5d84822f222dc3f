/** Internal: administrative requests on one partition. */
@NullMarked
package io.corduroy.broker.admin;

import org.jspecify.annotations.NullMarked;
