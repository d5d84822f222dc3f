/** Turns the files that users write into text, in the same way for the client, the server and the command. Internal. */
@NullMarked
package io.corduroy.transport.text;

import org.jspecify.annotations.NullMarked;
