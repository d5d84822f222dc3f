/** An application that writes a row and sends a message in one transaction, and begins no transaction by itself. */
package io.corduroy.servers.powercut;
