/** The ten-minute demo: it kills the broker under an unmodified JMS program and accounts for every message. */
@NullMarked
package io.corduroy.demo;

import org.jspecify.annotations.NullMarked;
