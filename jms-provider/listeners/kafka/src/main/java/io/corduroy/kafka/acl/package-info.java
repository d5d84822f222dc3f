/**
 * Kafka's ACL APIs on the access rules.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.kafka.acl;

import org.jspecify.annotations.NullMarked;
