/** Small HTTP requests to other services, such as an identity provider. Internal. */
@NullMarked
package io.corduroy.transport.web;

import org.jspecify.annotations.NullMarked;
