/** Internal: the classic JMS API, from connections to producers and consumers. */
@NullMarked
package io.corduroy.client.session;

import org.jspecify.annotations.NullMarked;
