/** Internal: decodes text that users supply, and escapes it for logs and terminals. */
@NullMarked
package io.corduroy.server.text;

import org.jspecify.annotations.NullMarked;
