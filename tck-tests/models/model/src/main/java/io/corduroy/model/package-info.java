/** A reference model of what a JMS application may see, and a driver that compares any provider with it. */
@NullMarked
package io.corduroy.model;

import org.jspecify.annotations.NullMarked;
