/** Seeded histories of JMS calls with injected interrupts, timeouts and exceptions, checked against a model. */
@NullMarked
package io.corduroy.faults.model;

import org.jspecify.annotations.NullMarked;
