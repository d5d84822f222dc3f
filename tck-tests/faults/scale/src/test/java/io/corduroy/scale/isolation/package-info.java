/**
 * The costliest input of every entry point, run against a server with a small heap while a bystander sends and receives.
 * {@link io.corduroy.scale.isolation.Catalogue#ALL} lists the inputs for both the test and the benchmark.
 */
@NullMarked
package io.corduroy.scale.isolation;

import org.jspecify.annotations.NullMarked;
