/**
 * Seeded simulations of the real log, broker and client engines under crashes and network faults, with continuous
 * invariant checks.
 */
@NullMarked
package io.corduroy.simulation;

import org.jspecify.annotations.NullMarked;
