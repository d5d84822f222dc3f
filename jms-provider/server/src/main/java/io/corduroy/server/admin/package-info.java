/** Internal: the administration service, and the clients that a node runs itself to reach the leaders of all partitions. */
@NullMarked
package io.corduroy.server.admin;

import org.jspecify.annotations.NullMarked;
