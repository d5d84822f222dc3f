package io.corduroy.client.message;

import io.corduroy.protocol.value.MessageAddress;
import jakarta.jms.Message;
import java.util.Enumeration;

/** What a Corduroy browser returns. Internal. */
@SuppressWarnings("JdkObsolete") // JMS asks for an Enumeration
public interface BrowsedMessages extends Enumeration<Message> {
    /** The address of the message that {@link #nextElement} returns next; throws as that does if there is none. */
    MessageAddress nextAddress();
}
