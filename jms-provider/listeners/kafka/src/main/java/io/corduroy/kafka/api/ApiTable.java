package io.corduroy.kafka.api;

import io.corduroy.server.heap.Heap;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The handlers and their versions. Filled before the listener starts, and only read afterwards. */
public final class ApiTable {

    private record Api(int minVersion, int maxVersion, ApiHandler<ApiMessage> handler) {}

    private final Map<ApiKeys, Api> byKey = new EnumMap<>(ApiKeys.class);
    private final ListenerState state;

    public ApiTable(Heap heap) {
        state = new ListenerState(heap);
    }

    /** What the handlers share. */
    public ListenerState state() {
        return state;
    }

    /** Serves and advertises an API in a range of versions, both inclusive. */
    public <Q extends ApiMessage> void add(
            ApiKeys key, int minVersion, int maxVersion, Class<Q> type, ApiHandler<Q> handler) {
        Api api = new Api(minVersion, maxVersion, (call, request) -> handler.handle(call, type.cast(request)));
        if (byKey.putIfAbsent(key, api) != null) {
            throw new IllegalStateException(key + " already has a handler");
        }
    }

    /** Empty if the API or its version is not served. */
    public Optional<ApiHandler<ApiMessage>> handler(ApiKeys key, short version) {
        return Optional.ofNullable(byKey.get(key))
                .filter(api -> version >= api.minVersion() && version <= api.maxVersion())
                .map(Api::handler);
    }

    /** A new collection of the versions to advertise. */
    public ApiVersionCollection versions() {
        ApiVersionCollection versions = new ApiVersionCollection();
        byKey.forEach((key, api) -> versions.add(new ApiVersion()
                .setApiKey(key.id)
                .setMinVersion((short) api.minVersion())
                .setMaxVersion((short) api.maxVersion())));
        return versions;
    }
}
