package io.corduroy.gateway;

/**
 * What a client says of itself. Each text may be empty.
 *
 * @param product its name and version, for operators
 */
public record Login(String user, String password, String clientId, String product) {
    /** Omits the password. */
    @Override
    public String toString() {
        return "login of " + product;
    }
}
