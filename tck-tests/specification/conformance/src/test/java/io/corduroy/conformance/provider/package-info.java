/** The interface between the conformance tests and a provider, and its implementations for Corduroy. */
@NullMarked
package io.corduroy.conformance.provider;

import org.jspecify.annotations.NullMarked;
