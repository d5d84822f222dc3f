package io.corduroy.broker.admin;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.ShareLayout;
import java.util.Map;

/**
 * The extra arguments of an administrative request that addresses one queue or stream partition (share).
 *
 * @param given whether the request names a share
 * @param layoutId if not empty, the share must belong to this layout
 * @param owner the user of a subscription that is copied to a new share, or empty
 * @param ownTemporary see {@link AdminRequest#OWN_TEMPORARY}
 */
record ShareAddress(boolean given, int share, String layoutId, String owner, boolean ownTemporary) {
    ShareAddress(boolean given, int share, String layoutId, String owner) {
        this(given, share, layoutId, owner, false);
    }

    /** Removes the address from the arguments of a request. */
    static ShareAddress takeFrom(Map<String, String> arguments) throws InvalidArgumentException {
        String text = arguments.remove(ShareLayout.SHARE_ARGUMENT);
        if (text == null) {
            return new ShareAddress(false, 0, "", "", arguments.remove(AdminRequest.OWN_TEMPORARY) != null);
        }
        if (!text.matches("[0-9]{1,3}(@[0-9a-f]*)?")) {
            throw new InvalidArgumentException("invalid queue or stream partition \"" + text + '"');
        }
        String owner = arguments.remove(AdminColumn.USER.key());
        return new ShareAddress(
                true, Integer.parseInt(text.split("@", -1)[0]), ShareLayout.idIn(text), owner == null ? "" : owner);
    }

    boolean matches(Destination destination) {
        return !given
                || (destination.name().share() == share
                        && (layoutId.isEmpty()
                                || layoutId.equals(
                                        ShareLayout.idIn(destination.settings().layout()))));
    }
}
