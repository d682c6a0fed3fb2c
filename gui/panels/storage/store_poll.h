// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Asks the members for the figures of their stores, again and again, on pool threads: one question is out at a time.
// Lives on the GUI thread.
#pragma once

#include "cluster/control/client/etcd_types.h"
#include "cluster/control/client/store_reader.h"
#include "gui/session/models/roster.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::gui {

struct StoreSize {
    QString member;
    std::int64_t bytes = 0, inUse = 0;  // 0: it did not answer
};
struct StorePoll {
    QString member;                         // whose figures these are
    client::StorageFigures figures;         // of a real etcd its sizes and revision only
    bool whole = false;                     // the figures have parts
    bool foreign = false;                   // it is a real etcd
    std::vector<client::AlarmInfo> alarms;  // of a real etcd, which does not report them
    bool silent = false;                    // it does not answer: the figures have only the size of its file
    bool unreachable = false;               // no request was sent
    bool denied = false;                    // the user lacks permission, so polling again is pointless
    QString error;                          // why there are none
    std::vector<StoreSize> sizes;           // of all members
};

class StorePoller : public QObject {
public:
    // `taken` gets each answer, on the GUI thread, unless this is gone by then.
    explicit StorePoller(std::function<void(StorePoll)> taken);

    bool asking() const { return m_asking; }
    void ask(const QString& member, const std::vector<Roster::Endpoint>& members);

private:
    struct Clients;

    std::function<void(StorePoll)> m_taken;
    std::shared_ptr<Clients> m_clients;  // used by one question at a time
    bool m_asking = false;
};

}  // namespace raftarium::gui
