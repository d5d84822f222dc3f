/** An application that does not name Corduroy. */
package io.corduroy.servers.plain;
