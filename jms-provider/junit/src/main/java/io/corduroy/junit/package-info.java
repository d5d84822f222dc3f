/** An embedded broker for JUnit Jupiter tests. */
@NullMarked
package io.corduroy.junit;

import org.jspecify.annotations.NullMarked;
