package io.corduroy.server.login;

import io.corduroy.broker.access.LoginTable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * Lets a connection log in again without a hash, on any node. It is the Base64 of {@code expiryMs:8 secret:8 version:8 mac:32}.
 * The HMAC also covers the connection's ID and the user's name.
 */
final class LoginProof {
    private static final int CLAIM_BYTES = 3 * Long.BYTES;
    private static final int MAC_BYTES = 32;

    private LoginProof() {}

    /** The table must have a key. */
    static String issue(LoginTable table, String user, String connection, PasswordProof grant, long nowMs) {
        byte[] claim = ByteBuffer.allocate(CLAIM_BYTES)
                .putLong(nowMs + LoginTable.PROOF_LIFE_MS)
                .putLong(grant.secret())
                .putLong(grant.version())
                .array();
        return Base64.getEncoder().encodeToString(signed(table, user, connection, claim));
    }

    /** Empty if it is malformed, forged, another's, expired or revoked. */
    static Optional<PasswordProof> verify(LoginTable table, String user, String connection, String proof, long nowMs) {
        byte[] given;
        try {
            given = Base64.getDecoder().decode(proof);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        if (table.proofKey().isEmpty()
                || !MessageDigest.isEqual(given, signed(table, user, connection, Arrays.copyOf(given, CLAIM_BYTES)))) {
            return Optional.empty();
        }
        ByteBuffer claim = ByteBuffer.wrap(given);
        boolean expired = claim.getLong() <= nowMs;
        PasswordProof grant = new PasswordProof(claim.getLong(), claim.getLong());
        return expired || table.revokes(user, connection, grant.version()) ? Optional.empty() : Optional.of(grant);
    }

    private static byte[] signed(LoginTable table, String user, String connection, byte[] claim) {
        byte[] owner = (connection + ":" + user).getBytes(StandardCharsets.UTF_8);
        byte[] mac = ScramAlgorithm.SHA_256.hmac(
                table.proofKey().getBytes(StandardCharsets.UTF_8),
                ByteBuffer.allocate(CLAIM_BYTES + owner.length)
                        .put(claim)
                        .put(owner)
                        .array());
        return ByteBuffer.allocate(CLAIM_BYTES + MAC_BYTES).put(claim).put(mac).array();
    }
}
