/** Internal: the URL option table, and the translation of ActiveMQ Classic and Artemis URLs. */
@NullMarked
package io.corduroy.client.url;

import org.jspecify.annotations.NullMarked;
