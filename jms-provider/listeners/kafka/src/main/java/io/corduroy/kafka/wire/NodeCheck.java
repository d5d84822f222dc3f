package io.corduroy.kafka.wire;

import io.corduroy.kafka.api.BrokerList;
import io.corduroy.server.cluster.Topology;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.Errors;

/** Checks that a client has reached the cluster and node that it meant to, since an address can pass to another (KIP-1242). */
record NodeCheck(Topology topology) {

    Errors errorOf(ApiVersionsRequestData request) {
        if ((request.clusterId() == null) != (request.nodeId() < 0)) {
            return Errors.INVALID_REQUEST;
        }
        if (request.clusterId() == null || topology.clusterId() == 0) { // a starting node does not know its cluster yet
            return Errors.NONE;
        }
        boolean meant =
                request.nodeId() == topology.node() && request.clusterId().equals(BrokerList.clusterId(topology));
        return meant ? Errors.NONE : Errors.REBOOTSTRAP_REQUIRED;
    }
}
