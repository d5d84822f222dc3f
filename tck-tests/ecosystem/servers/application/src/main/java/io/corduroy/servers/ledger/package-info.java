/** An application that relies on message groups instead of database locks. */
package io.corduroy.servers.ledger;
