/** Makes property tests repeatable. */
@NullMarked
package io.corduroy.propertysupport;

import org.jspecify.annotations.NullMarked;
