/** Tests of what a mirror and its source say to each other. */
@NullMarked
package io.corduroy.protocol.mirror;

import org.jspecify.annotations.NullMarked;
