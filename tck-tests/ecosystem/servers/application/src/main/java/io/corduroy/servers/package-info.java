/** An application on a server of Jakarta EE, beside a database, whose broker and server are killed. */
package io.corduroy.servers;
