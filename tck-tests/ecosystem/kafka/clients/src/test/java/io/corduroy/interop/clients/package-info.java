/** Tests the Kafka listener with clients in four languages. */
@NullMarked
package io.corduroy.interop.clients;

import org.jspecify.annotations.NullMarked;
