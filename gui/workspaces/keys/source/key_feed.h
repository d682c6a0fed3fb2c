// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyFeed watches the keys with a prefix and delivers their changes in batches. It truncates values on the client's
// thread. If too many changes are waiting, it drops them and emits overrun(), and the caller must read everything
// again. Use it on the GUI thread.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "gui/session/models/cluster_api.h"

#include <QObject>

#include <cstdint>
#include <memory>
#include <vector>

namespace raftarium::gui {

class KeyFeed : public QObject {
    Q_OBJECT

public:
    static constexpr std::size_t kWaitingMax = 20'000;

    explicit KeyFeed(QObject* parent = nullptr);
    ~KeyFeed() override;

    // A put whose value does not contain `valueFilter` is delivered as a delete, because the key leaves the results.
    void start(ClusterApi& api, const std::string& prefix, std::int64_t fromRevision, const std::string& valueFilter);
    void stop();
    bool running() const { return m_handle != nullptr; }

signals:
    void came(const std::vector<raftarium::client::WatchEvent>& events);
    void overrun();  // also when the watch has ended: what it was to begin with is compacted, or nobody answers

private:
    struct Waiting;
    void deliver(const std::shared_ptr<Waiting>& from);

    std::shared_ptr<Waiting> m_waiting;
    std::unique_ptr<client::WatchHandle> m_handle;
};

}  // namespace raftarium::gui
