/**
 * What TomEE lacks to end transactions that a crash of it has left prepared.
 *
 * <p>Internal; not a supported API.
 */
package io.corduroy.ra.tomee;
