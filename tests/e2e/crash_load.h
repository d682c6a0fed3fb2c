// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CrashLoad keeps a cluster busy with seeded puts, deletes, transactions, leases and compactions while it is killed.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/txn.h"
#include "tests/e2e/node_cluster.h"

#include <atomic>
#include <random>
#include <thread>

namespace raftarium::e2e {

class CrashLoad {
public:
    CrashLoad(const NodeCluster& cluster, unsigned seed) {
        // Each writer uses one member, so that an isolated leader still receives requests.
        for (int i = 0; i < 2 * cluster.size(); ++i) {
            const client::ClientOptions options{{cluster.endpoint(i / 2).toStdString()}, 300, 3000};
            m_writers.emplace_back([this, options, own = seed * 100 + static_cast<unsigned>(i)](
                                       const std::stop_token& stop) { write(options, own, stop); });
        }
    }

    // Waits until clients have seen this many more revisions.
    bool waitForWrites(std::int64_t count) const {
        const std::int64_t target = m_acknowledged + count;
        return waitUntil([&] { return m_acknowledged >= target; });
    }
    // Returns the highest revision that a client has seen.
    std::int64_t stop() {
        for (std::jthread& writer : m_writers) writer.request_stop();
        m_writers.clear();
        return m_acknowledged;
    }

private:
    template <typename Response>
    void note(const base::Result<Response>& response) {
        if (!response) return std::this_thread::sleep_for(std::chrono::milliseconds(20));  // the member may be down
        std::int64_t seen = m_acknowledged;
        while (seen < response->header.revision &&
               !m_acknowledged.compare_exchange_weak(seen, response->header.revision)) {
        }
    }

    void write(const client::ClientOptions& options, unsigned seed, const std::stop_token& stop) {
        std::mt19937 random(seed);
        const auto etcd = client::EtcdClient::create(options);
        const auto transactions = client::TxnClient::create(options);
        while (!stop.stop_requested()) {
            const std::string key = "k" + std::to_string(random() % 20), value = std::to_string(random() % 2);
            const auto lease = static_cast<std::int64_t>(1 + random() % 3);
            const auto choice = random() % 100;
            if (choice < 40) {
                note(etcd->put(key, value));
            } else if (choice < 65) {
                using Compare = client::TxnCompare;
                note(transactions->run({{{key, Compare::Target::value, Compare::Result::equal, 0, value}},
                                        {client::TxnPut{key, "1", {}}, client::TxnDelete{key + "0", {}, false}},
                                        {client::TxnGet{key, {}}}}));
            } else if (choice < 80) {
                note(etcd->remove(key));
            } else if (choice < 90) {
                note(etcd->put(key, value, {.lease = lease}));
            } else if (choice < 95) {
                static_cast<void>(etcd->leaseGrant(3600, lease));
            } else if (choice < 99) {
                static_cast<void>(etcd->leaseRevoke(lease));
            } else {
                static_cast<void>(etcd->compact(m_acknowledged - 10, false));
            }
        }
    }

    std::atomic<std::int64_t> m_acknowledged = 0;
    std::vector<std::jthread> m_writers;
};

}  // namespace raftarium::e2e
