package io.corduroy.server.login;

/**
 * What a connection has proved by password. It outlives a change of the password, and ends with its user.
 *
 * @param secret the {@linkplain Account.Secret#id ID} of that password
 * @param version that of the access policy at the time
 */
public record PasswordProof(long secret, long version) {}
