/** Decides the settings of destinations, and explains them. Internal. */
@NullMarked
package io.corduroy.broker.settings;

import org.jspecify.annotations.NullMarked;
