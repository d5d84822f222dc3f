package io.corduroy.protocol;

/** Keys in the options of a browser, since protocol version 3. An older broker ignores them. */
public final class BrowseOptions {
    /** With the value {@code true}, the newest message comes first, whatever its priority. */
    public static final String NEWEST_FIRST = "browse.newest-first";

    /** With the value {@code lane:sequence}, at most that message is shown. */
    public static final String ONLY = "browse.only";

    /** The number of the only share to browse, from 0. The client engine applies it. */
    public static final String SHARE = "browse.share";

    private BrowseOptions() {}
}
