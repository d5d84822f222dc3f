/** Internal: the simplified JMS API, built on the classic one. */
@NullMarked
package io.corduroy.client.context;

import org.jspecify.annotations.NullMarked;
