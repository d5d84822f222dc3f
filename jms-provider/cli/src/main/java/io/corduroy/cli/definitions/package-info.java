/** Internal: destinations, subscriptions and access rules as one file, and the changes that bring a server up to that file. */
@NullMarked
package io.corduroy.cli.definitions;

import org.jspecify.annotations.NullMarked;
