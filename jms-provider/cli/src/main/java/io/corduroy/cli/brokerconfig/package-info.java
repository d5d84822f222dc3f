/** Internal: converts the configuration of ActiveMQ Classic or Artemis. The caller reads and writes the files. */
@NullMarked
package io.corduroy.cli.brokerconfig;

import org.jspecify.annotations.NullMarked;
