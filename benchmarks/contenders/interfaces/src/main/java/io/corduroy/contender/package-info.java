/** Clients for the interfaces beside plain JMS. They send blocking, to one queue. */
@NullMarked
package io.corduroy.contender;

import org.jspecify.annotations.NullMarked;
