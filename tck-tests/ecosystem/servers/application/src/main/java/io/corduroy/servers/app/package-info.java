/** The application: what a team would write that knows Jakarta EE, and nothing of this provider but names in its configuration. */
package io.corduroy.servers.app;
