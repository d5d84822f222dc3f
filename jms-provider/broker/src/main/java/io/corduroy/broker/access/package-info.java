/** Authorization: the policy, the permissions that it gives a user, and the audit log. Internal; not a supported API. */
@NullMarked
package io.corduroy.broker.access;

import org.jspecify.annotations.NullMarked;
