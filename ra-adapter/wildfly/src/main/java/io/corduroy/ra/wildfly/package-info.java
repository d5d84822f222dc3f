/**
 * A WildFly extension that gives Corduroy the resources that WildFly would create on its built-in broker. It refers to
 * no Jakarta EE type, so one jar serves both the {@code jakarta} and the {@code javax} archive.
 */
@NullMarked
package io.corduroy.ra.wildfly;

import org.jspecify.annotations.NullMarked;
