/** Makes the same generated calls on Corduroy, ActiveMQ Classic and Artemis, and checks the manual against the results. */
@NullMarked
package io.corduroy.comparison;

import org.jspecify.annotations.NullMarked;
