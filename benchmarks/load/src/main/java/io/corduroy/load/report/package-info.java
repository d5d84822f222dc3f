/** Presents the measured turns as tables and latency plots. */
@org.jspecify.annotations.NullMarked
package io.corduroy.load.report;
