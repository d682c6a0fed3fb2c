// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalSummaries reads the summaries of the records that are on screen, in the background, and caches them.
#pragma once

#include "cluster/inspect/listing/wal_summary.h"
#include "cluster/inspect/wal/wal_marks.h"
#include "gui/session/models/latest_task.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace raftarium::gui {

struct SummaryRequest {
    std::size_t record = 0;
    std::string path;
    inspect::WalMark mark;
};

class WalSummaries : public QObject {
    Q_OBJECT

public:
    using Locator = std::function<SummaryRequest(std::size_t record)>;

    WalSummaries(Locator locate, const inspect::MemberNames& names);  // `names` must outlive this

    // Returns null if the summary has to be read first, in which case loaded() follows.
    const inspect::WalSummary* find(std::size_t record);
    void clear();

signals:
    void loaded(std::size_t first, std::size_t last);  // the summaries of records in this range may have changed

private:
    static constexpr std::size_t kWantedMax = 256, kCachedMax = 4096;

    void read();

    const Locator m_locate;
    const inspect::MemberNames& m_names;
    std::map<std::size_t, inspect::WalSummary> m_cache;
    std::vector<std::size_t> m_wanted;  // the newest request comes last
    LatestTask m_read;
    bool m_reading = false;
    QTimer m_timer;  // collects the requests of one frame
};

}  // namespace raftarium::gui
