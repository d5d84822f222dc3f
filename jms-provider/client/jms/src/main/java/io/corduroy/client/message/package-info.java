/**
 * Messages as applications hold them: headers, properties and the five kinds of body (Jakarta Messaging 3.1, chapter 3).
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.client.message;

import org.jspecify.annotations.NullMarked;
