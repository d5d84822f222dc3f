/** Parts for workloads that run beside the main applications, on destinations and with a model of their own. */
@NullMarked
package io.corduroy.simulation.script;

import org.jspecify.annotations.NullMarked;
