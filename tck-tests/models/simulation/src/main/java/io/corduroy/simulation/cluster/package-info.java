/** A simulated cluster: the real server code on simulated machines, and the network between them. */
@NullMarked
package io.corduroy.simulation.cluster;

import org.jspecify.annotations.NullMarked;
