// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalLog reads the WAL of a running or stopped member, Raftarium's or etcd's, and keeps a mark for each record. All
// views of one folder share one WalLog. Use it on the GUI thread; it reads the files on pool threads.
#pragma once

#include "cluster/inspect/wal/wal_files.h"
#include "cluster/inspect/wal/wal_mark_list.h"
#include "cluster/inspect/wal/wal_overview.h"
#include "gui/workspaces/wal/wal_summaries.h"

#include <QObject>
#include <QString>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace raftarium::gui {

class WalLog : public QObject {
    Q_OBJECT

public:
    // `folder` is a data directory or a folder of segments. An empty string gives an empty log.
    static std::shared_ptr<WalLog> shared(const QString& folder);
    explicit WalLog(const QString& folder);

    const QString& folder() const { return m_folder; }
    void addReaders(int count);  // the log looks for new records while the sum is positive
    void setCanceled(bool canceled);
    bool canceled() const { return m_canceled; }
    qreal progress() const;
    void addNames(const inspect::MemberNames& names);

    const inspect::WalMarkList& marks() const { return m_marks; }
    const inspect::WalOverview& overview() const { return m_overview; }
    const inspect::MemberNames& names() const { return m_names; }
    WalSummaries& summaries() { return m_summaries; }
    std::string segmentPath(std::uint64_t segment) const;
    const std::vector<inspect::WalSegmentInfo>& segments() const { return m_segments; }
    const std::vector<inspect::WalProblem>& problems() const { return m_problems; }
    const std::string& directory() const { return m_directory; }  // of the segments; empty until it is found
    const QString& error() const { return m_error; }
    bool reading() const { return m_more; }                // there is more that was not read yet
    std::uint64_t bytesRead(std::uint64_t segment) const;  // how far it is filled, as far as it was read
    // The record at this place or, if none begins there, the one that has it; -1 if there is none.
    qint64 recordAt(std::uint64_t segment, std::uint64_t offset) const;
    // The newest record of this entry; term 0: of any.
    qint64 recordOfEntry(std::uint64_t index, std::uint64_t term) const;
    qint64 lastEntry() const;  // its record, or -1

signals:
    void restarted();  // all marks are gone, because the files have other content now
    void grown();
    void changed();  // anything but the marks

private:
    // Batches are small so that the first rows appear at once, and adding one does not delay a frame.
    static constexpr std::size_t kRecordsPerRead = 20'000, kBytesPerRead = 8 << 20;

    struct Reading {
        std::string directory;
        std::vector<inspect::WalSegmentInfo> segments;
        inspect::WalMarks read;
        inspect::MemberNames names;
        std::optional<inspect::WalProblem> lost;
        bool rewritten = false;  // what was read before is no longer there
        std::optional<base::Error> error;
    };
    static Reading read(const std::string& folder, const std::vector<inspect::WalMark>& known, bool quiet,
                        const inspect::WalPosition& from);
    void refresh();
    void take(Reading reading);
    void takeRecords(Reading& reading);
    void takeProblems(const inspect::WalPosition& before, Reading& reading);
    void restart();
    SummaryRequest locate(std::size_t record) const;

    QString m_folder, m_error;
    std::string m_directory;
    inspect::WalMarkList m_marks;
    inspect::WalOverview m_overview;
    inspect::MemberNames m_names;
    WalSummaries m_summaries{[this](std::size_t record) { return locate(record); }, m_names};
    std::vector<inspect::WalSegmentInfo> m_segments;
    std::vector<inspect::WalProblem> m_problems;
    inspect::WalPosition m_next;
    bool m_busy = false;  // a read is under way
    int m_readers = 0;
    bool m_canceled = false;
    bool m_more = false;
    int m_quietReads = 0;  // that found nothing new
    QTimer m_timer;
};

}  // namespace raftarium::gui
