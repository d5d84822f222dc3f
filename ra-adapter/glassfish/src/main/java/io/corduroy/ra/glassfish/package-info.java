/** A module for GlassFish and Payara that gives Corduroy what they would assign to their built-in adapter. */
@NullMarked
package io.corduroy.ra.glassfish;

import org.jspecify.annotations.NullMarked;
