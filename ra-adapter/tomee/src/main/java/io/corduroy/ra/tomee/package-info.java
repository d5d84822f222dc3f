/** What TomEE lacks to end transactions that a crash of it has left prepared. */
package io.corduroy.ra.tomee;
