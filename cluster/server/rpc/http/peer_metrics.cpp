// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/peer_metrics.h"

#include "cluster/common/base/coding.h"

namespace raftarium::rpc {
namespace {

using Labels = MetricFamilies::Labels;

double count(const node::Counter& counter) { return static_cast<double>(counter.value()); }
double level(const node::Gauge& gauge) { return static_cast<double>(gauge.value()); }

void addStores(MetricFamilies& out, const node::PeerFigures& peer, const std::string& other) {
    const Labels to = {{"To", other}}, from = {{"From", other}};
    const node::SnapshotFigures &sent = peer.storesSent, &received = peer.storesReceived;
    out.counter("etcd_network_snapshot_send_success", "Number of snapshots sent to the peer.", count(sent.succeeded),
                to);
    out.counter("etcd_network_snapshot_send_failures", "Number of failed attempts to send a snapshot to the peer.",
                count(sent.failed), to);
    out.gauge("etcd_network_snapshot_send_inflights_total", "Number of snapshots currently being sent to the peer.",
              level(sent.inFlight), to);
    out.histogram("etcd_network_snapshot_send_total_duration_seconds", "Time taken to send a snapshot.", sent.seconds,
                  to);
    out.counter("etcd_network_snapshot_receive_success", "Number of snapshots received from the peer.",
                count(received.succeeded), from);
    out.counter("etcd_network_snapshot_receive_failures",
                "Number of failed attempts to receive a snapshot from the peer.", count(received.failed), from);
    out.gauge("etcd_network_snapshot_receive_inflights_total",
              "Number of snapshots currently being received from the peer.", level(received.inFlight), from);
    out.histogram("etcd_network_snapshot_receive_total_duration_seconds", "Time taken to receive a snapshot.",
                  received.seconds, from);
}

void addMessages(MetricFamilies& out, const node::PeerFigures& peer, const std::string& self,
                 const std::string& other) {
    const Labels to = {{"To", other}}, from = {{"From", other}}, pair = {{"Local", self}, {"Remote", other}};
    out.gauge("etcd_network_active_peers", "1 while the stream to the peer is open, otherwise 0.",
              level(peer.connected), pair);
    out.counter("etcd_network_disconnected_peers_total", "Number of disconnections from the peer.",
                count(peer.disconnected), pair);
    out.counter("etcd_network_peer_sent_bytes_total", "Total bytes sent to the peer.", count(peer.bytesSent), to);
    out.counter("etcd_network_peer_received_bytes_total", "Total bytes received from the peer.",
                count(peer.bytesReceived), from);
    out.counter("etcd_network_peer_sent_failures_total",
                "Number of messages that were dropped instead of being sent to the peer.", count(peer.sendFailures),
                to);
    out.counter("etcd_network_peer_received_failures_total", "Number of messages from the peer that could not be read.",
                count(peer.receiveFailures), from);
    out.histogram("etcd_network_peer_round_trip_time_seconds", "Round-trip time of heartbeats to the peer.",
                  peer.roundTrip, to);
}

}  // namespace

void addPeerMetrics(MetricFamilies& out, node::Node& node) {
    const std::uint64_t own = node.status().nodeId;
    const std::string self = base::hexId(own);
    for (const auto& [id, peer] : node.figures().peers.all()) {
        const std::string other = base::hexId(id);
        addMessages(out, *peer, self, other);
        addStores(out, *peer, other);
    }
    for (const auto& [id, member] : node.membership().members)
        if (id != own)
            out.gauge("etcd_network_known_peers", "Always 1; the labels identify this member and a peer.", 1,
                      {{"Local", self}, {"Remote", base::hexId(id)}});
}

}  // namespace raftarium::rpc
