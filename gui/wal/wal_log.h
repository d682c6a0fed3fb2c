// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The write-ahead log of a folder, read record by record while it is shown: of a running or stopped member, ours or
// etcd's. Of each record its mark is kept (inspect/wal_marks.h). GUI thread; files are read on pool threads.
#pragma once

#include "cluster/inspect/wal_files.h"
#include "cluster/inspect/wal_marks.h"

#include <QObject>
#include <QString>
#include <QTimer>

#include <optional>
#include <vector>

namespace raftarium::gui {

class WalLog : public QObject {
    Q_OBJECT

public:
    static constexpr std::size_t kRecordsPerRead = 100'000;

    explicit WalLog(QObject* parent = nullptr);
    void setFolder(const QString& folder);  // a data directory or that of the segments; empty: none
    const QString& folder() const { return m_folder; }
    void setActive(bool active);  // looks for new records as long as it is true

    const std::vector<inspect::WalMark>& marks() const { return m_marks; }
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

signals:
    void restarted();                // all marks are gone: another folder, or it has other content now
    void grown(std::size_t before);  // there were so many marks before
    void changed();                  // anything but the marks

private:
    struct Reading {
        std::string directory;
        std::vector<inspect::WalSegmentInfo> segments;
        inspect::WalMarks read;
        std::optional<inspect::WalProblem> lost;
        bool rewritten = false;  // what was read before is no longer there
        std::optional<base::Error> error;
    };
    static Reading read(const std::string& folder, const std::vector<inspect::WalMark>& known, bool quiet,
                        const inspect::WalPosition& from);
    void refresh();
    void take(const QString& folder, Reading reading);
    void takeRecords(Reading& reading);
    void takeProblems(const inspect::WalPosition& before, Reading& reading);
    void restart();

    QString m_folder, m_error;
    std::string m_directory;
    std::vector<inspect::WalMark> m_marks;
    std::vector<inspect::WalSegmentInfo> m_segments;
    std::vector<inspect::WalProblem> m_problems;
    inspect::WalPosition m_next;
    bool m_busy = false;  // a read is under way
    bool m_active = false;
    bool m_more = false;
    int m_quietReads = 0;  // that found nothing new
    QTimer m_timer;
};

}  // namespace raftarium::gui
