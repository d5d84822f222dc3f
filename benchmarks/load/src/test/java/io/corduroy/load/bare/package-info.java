/** Tests of the bare server. */
@org.jspecify.annotations.NullMarked
package io.corduroy.load.bare;
