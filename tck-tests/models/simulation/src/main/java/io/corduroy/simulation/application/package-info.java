/** Simulated applications on the real client engine. They record in the ledger what they did and saw. */
@NullMarked
package io.corduroy.simulation.application;

import org.jspecify.annotations.NullMarked;
