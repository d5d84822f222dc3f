/** Transactions that must take effect whole or not at all, although they share duplicate IDs or have non-persistent sends. */
@NullMarked
package io.corduroy.simulation.transactions;

import org.jspecify.annotations.NullMarked;
