package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.frame.Row;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Applications use the rows of administrative calls as ordinary unmodifiable maps. */
class DecodedRowsTest {
    @Test
    void aRowIsAnOrderedUnmodifiableSerializableMap() throws Exception {
        Row row = new Row(AdminVerb.QUEUE_LIST);
        row.set("name", "orders");
        row.set("unknown", "ignored");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(row);
        }

        assertThat(row.keySet())
                .containsExactlyElementsOf(VerbSpec.of(AdminVerb.QUEUE_LIST).columns());
        assertThat(row)
                .containsEntry("name", "orders")
                .containsEntry("kind", "")
                .hasSameHashCodeAs(Map.copyOf(row));
        assertThat(new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject())
                .isEqualTo(row);
        assertThatThrownBy(() -> row.remove("name")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> row.put("name", "x")).isInstanceOf(UnsupportedOperationException.class);
    }
}
