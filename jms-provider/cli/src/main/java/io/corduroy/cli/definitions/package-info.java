/** Internal: destinations, subscriptions and access rules as one file, and the changes that make a server match it. */
@NullMarked
package io.corduroy.cli.definitions;

import org.jspecify.annotations.NullMarked;
