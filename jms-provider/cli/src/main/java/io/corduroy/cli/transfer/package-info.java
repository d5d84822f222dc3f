/** Transfers messages to and from export files, and from other brokers. Internal to the command line. */
@NullMarked
package io.corduroy.cli.transfer;

import org.jspecify.annotations.NullMarked;
