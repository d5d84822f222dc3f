/** The features that docs/reference/migration.md lists. Those that work are tested on Corduroy and on the broker that defines them. */
@NullMarked
package io.corduroy.features;

import org.jspecify.annotations.NullMarked;
