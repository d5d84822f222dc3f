/** Internal: administrative work that spans partitions, driven through a client engine. Servers run it; a client runs it only to read. */
@NullMarked
package io.corduroy.client.engine.admin;

import org.jspecify.annotations.NullMarked;
