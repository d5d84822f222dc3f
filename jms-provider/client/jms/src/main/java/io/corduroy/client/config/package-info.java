/** Internal: parsed broker URLs and connection options. */
@NullMarked
package io.corduroy.client.config;

import org.jspecify.annotations.NullMarked;
