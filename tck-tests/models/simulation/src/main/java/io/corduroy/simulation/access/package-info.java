/** Users who send and receive while an administrator grants and revokes their rights. */
@NullMarked
package io.corduroy.simulation.access;

import org.jspecify.annotations.NullMarked;
