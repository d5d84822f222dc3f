package io.corduroy.load;

import java.nio.charset.StandardCharsets;
import java.util.Random;

/**
 * Realistic, compressible bodies: JSON orders with repeating field names and articles and random numbers. They are the
 * same in each run.
 */
final class JsonOrders {

    private static final int POOL_BYTES = 1 << 22;
    private static final String[] ARTICLES = {
        "corduroy jacket", "wool scarf", "linen shirt", "denim trousers", "felt hat", "silk tie", "rain coat"
    };
    private static final byte[] POOL = pool();

    private JsonOrders() {}

    private static byte[] pool() {
        Random random = new Random(1);
        StringBuilder json = new StringBuilder(POOL_BYTES + 1_024);
        while (json.length() < POOL_BYTES) {
            json.append("{\"order\":").append(random.nextInt(1_000_000_000));
            json.append(",\"customer\":\"").append(Long.toHexString(random.nextLong()));
            json.append("\",\"lines\":[");
            for (int line = random.nextInt(6); line >= 0; line--) {
                json.append("{\"article\":\"").append(ARTICLES[random.nextInt(ARTICLES.length)]);
                json.append("\",\"quantity\":").append(1 + random.nextInt(20));
                json.append(",\"price\":").append(random.nextInt(50_000) / 100.0);
                json.append(",\"currency\":\"EUR\"}").append(line == 0 ? "]}\n" : ",");
            }
        }
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** So many characters, with different orders for each number. */
    static String text(int length, long number) {
        byte[] body = new byte[length];
        fill(body, 0, number);
        return new String(body, StandardCharsets.ISO_8859_1);
    }

    /** Fills a body from an offset on, with different orders for each number. */
    static void fill(byte[] body, int from, long number) {
        int start = Math.floorMod(number * 7_919, POOL_BYTES / 2);
        for (int at = from; at < body.length; at += POOL_BYTES / 2) {
            System.arraycopy(POOL, start, body, at, Math.min(POOL_BYTES / 2, body.length - at));
        }
    }
}
