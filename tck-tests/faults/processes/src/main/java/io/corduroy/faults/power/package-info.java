/** A real server on a disk that loses unsynced writes at {@code kill -9}, as in a power cut. */
@NullMarked
package io.corduroy.faults.power;

import org.jspecify.annotations.NullMarked;
