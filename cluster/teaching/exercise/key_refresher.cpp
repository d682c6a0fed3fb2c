// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/key_refresher.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/observe/storage/store_model.h"

#include <utility>
#include <vector>

namespace raftarium::exercise {
namespace {

constexpr observe::TimeNs kRefreshIntervalNs = 300 * base::kMillisecond;
constexpr std::int64_t kRefreshTimeoutMs = 500;
// The report of a read can be dropped too, but a key that does not exist stays unknown however often it is read.
constexpr int kRefreshesPerRevision = 10;

// The node does not report `background` reads. Returns the keys that exist.
std::vector<std::string> readKeysAt(const control::ClusterSpec& spec, observe::NodeId id,
                                    const std::vector<std::string>& keys, bool background) {
    client::ClientOptions options;
    for (const control::NodeSpec& node : spec.nodes)
        if (node.id == id) options.endpoints = {node.clientUrl()};
    if (options.endpoints.empty() || keys.empty()) return {};
    options.background = background;
    options.credentials = spec.credentials();
    options.requestTimeoutMs = options.dialTimeoutMs = kRefreshTimeoutMs;
    const auto client = client::EtcdClient::create(options);
    client::RangeOptions range;
    range.serializable = true;  // needs no quorum, sends no Raft messages, and read_result() does not credit it
    std::vector<std::string> found;
    for (const std::string& key : keys) {
        const auto result = client->range(key, range);
        if (!result) break;
        if (result->count > 0) found.push_back(key);
    }
    return found;
}

}  // namespace

// The key is the first quoted text after "value(".
KeyRefresher::KeyRefresher(const Exercise& exercise) {
    for (const Goal& goal : exercise.goals) {
        const std::string& text = goal.when.text();
        for (std::size_t at = text.find("value("); at != std::string::npos; at = text.find("value(", at + 1)) {
            const std::size_t begin = text.find('\'', at);
            if (begin != std::string::npos)
                m_keys.insert(text.substr(begin + 1, text.find('\'', begin + 1) - begin - 1));
        }
    }
}

void KeyRefresher::poll(const lesson::ObservedCluster& cluster, observe::TimeNs nowNs) {
    if (nowNs < m_nextNs) return;
    m_nextNs = nowNs + kRefreshIntervalNs;
    for (const auto& [id, node] : cluster.state().nodes) {
        const observe::StoreRows& store = node.storage.store->store;
        std::vector<std::string> unknown;
        for (const std::string& key : m_keys) {
            const auto lookup = store.lookUp(key, store.revision);
            if (!lookup.known) unknown.push_back(key);
            if (lookup.row != nullptr) m_written.insert(key);
        }
        if (unknown.empty() || node.process != observe::ProcessState::running) continue;
        if (!node.has(observe::Facet::internals)) continue;  // the node does not report reads
        Reads& reads = m_reads[id];
        if (std::exchange(reads.revision, store.revision) != store.revision) reads.rounds = 0;
        if (reads.rounds == kRefreshesPerRevision) continue;
        ++reads.rounds;
        // The Store view shows every reported read, so keys that nobody has written yet are left out.
        for (std::string& key : readKeysAt(cluster.spec(), id, unknown, true)) m_written.insert(std::move(key));
        std::erase_if(unknown, [this](const std::string& key) { return !m_written.contains(key); });
        readKeysAt(cluster.spec(), id, unknown, false);
    }
}

}  // namespace raftarium::exercise
