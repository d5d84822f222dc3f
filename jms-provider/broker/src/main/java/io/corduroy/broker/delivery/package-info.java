/**
 * Dispatch: consumers, credit and in-flight messages. The state lasts one epoch and uses the partition's thread.
 *
 * <p>The states of a pending message, and its {@link io.corduroy.broker.delivery.MessageHolder} in each:
 *
 * <pre>
 * state           holder            entered by                           next
 * available       none              arrival, return, end of a delay      dispatched
 * dispatched      Consumer          delivery, claim after a reconnect    any of the three below; available if unseen
 * acknowledging   SessionName       acknowledgment                       gone, when its record is applied
 * in transaction  UndecidedSession  acknowledgment in a transaction      gone on commit; on rollback dispatched,
 *                                                                        or returning if it was prepared
 * returning       Nobody.RETURNING  release of a seen message            available, delayed or a dead letter,
 *                                                                        when its record is applied
 * delayed         Nobody.DELAYED    release with a redelivery delay      available, when it is due
 * </pre>
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.delivery;

import org.jspecify.annotations.NullMarked;
