/** Runs the engine's interpretation of destination names on the application's thread. Internal. */
@NullMarked
package io.corduroy.client.routing;

import org.jspecify.annotations.NullMarked;
