/** Runs the Jakarta Messaging TCK's in-container tests on GlassFish with the resource adapter. The tests are not part of this project. */
@NullMarked
package io.corduroy.tck.container;

import org.jspecify.annotations.NullMarked;
