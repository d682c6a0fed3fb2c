// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/wal_log.h"

#include "cluster/inspect/wal/local_files.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace raftarium::gui {

using inspect::WalMark;
using inspect::WalPosition;
using inspect::WalProblem;

namespace {

constexpr int kLookMs = 400;  // from one look at the files to the next
// A write that is still not whole after so many looks was interrupted.
constexpr int kQuietLooks = 2;

bool problemIsAt(const WalProblem& problem, const WalPosition& place) {
    return problem.sequence == place.sequence && problem.offset == place.offset;
}

}  // namespace

std::shared_ptr<WalLog> WalLog::shared(const QString& folder) {
    static std::map<QString, std::weak_ptr<WalLog>> logs;
    std::erase_if(logs, [](const auto& each) { return each.second.expired(); });
    std::shared_ptr<WalLog> log = logs[folder].lock();
    if (!log) logs[folder] = log = std::make_shared<WalLog>(folder);
    return log;
}

WalLog::WalLog(const QString& folder) : m_folder(folder), m_more(!folder.isEmpty()) {
    m_timer.setInterval(kLookMs);
    connect(&m_timer, &QTimer::timeout, this, &WalLog::refresh);
}

void WalLog::addReaders(int count) {
    m_readers += count;
    if (m_readers == 0 || m_canceled || m_folder.isEmpty()) {
        m_timer.stop();
    } else if (!m_timer.isActive()) {
        m_timer.start();
        refresh();
    }
}

void WalLog::setCanceled(bool canceled) {
    m_canceled = canceled;
    addReaders(0);
    emit changed();
}

qreal WalLog::progress() const {
    std::uint64_t done = m_next.offset, total = 0;
    for (const inspect::WalSegmentInfo& segment : m_segments) {
        if (segment.reserved) continue;
        total += segment.bytes;
        if (segment.sequence < m_next.sequence) done += segment.bytes;
    }
    return total == 0 ? 0 : static_cast<qreal>(done) / static_cast<qreal>(total);
}

void WalLog::addNames(const inspect::MemberNames& names) {
    const inspect::MemberNames before = m_names;
    for (const auto& [id, name] : names) m_names[id] = name;
    if (m_names == before) return;
    m_summaries.clear();
    if (!m_marks.empty()) emit m_summaries.loaded(0, m_marks.size() - 1);
}

std::string WalLog::segmentPath(std::uint64_t segment) const {
    for (const inspect::WalSegmentInfo& each : m_segments)
        if (!each.reserved && each.sequence == segment) return m_directory + '/' + each.name;
    return {};
}

SummaryRequest WalLog::locate(std::size_t record) const {
    const inspect::WalMark mark = m_marks[record];
    return {record, segmentPath(mark.segment), mark};
}

void WalLog::restart() {
    m_marks = {};
    m_overview = {};
    m_summaries.clear();
    m_segments.clear();
    m_problems.clear();
    m_directory.clear();
    m_error.clear();
    m_next = {};
    m_more = !m_folder.isEmpty();
    m_quietReads = 0;
    emit restarted();
    emit changed();
}

// On a pool thread. `known`: the oldest mark so far and the two newest ones.
WalLog::Reading WalLog::read(const std::string& folder, const std::vector<WalMark>& known, bool quiet,
                             const WalPosition& from) {
    Reading out;
    base::FileSystem& fs = inspect::localFiles();
    const auto fail = [&out](const base::Error& error) {
        out.error = error;
        return out;
    };
    const auto found = inspect::findWalDirectory(fs, folder);
    if (!found) return fail(found.error());
    out.directory = *found;
    auto segments = inspect::listWalFiles(fs, out.directory);
    if (!segments) return fail(segments.error());
    out.segments = std::move(*segments);
    if (known.size() == 3) {
        // Old segments are deleted when the log grows long.
        out.rewritten = out.segments.empty() || out.segments.front().sequence > known[0].segment;
        const auto same = inspect::readWalMarks(fs, out.directory, positionOf(known[2], &known[1]), 1);
        out.rewritten = out.rewritten || !same || same->marks.empty() || !(same->marks.front() == known[2]);
        if (out.rewritten) return out;
    }
    std::size_t bytes = 0;
    auto walked = inspect::walkWal(fs, out.directory, from, kRecordsPerRead,
                                   [&](const inspect::WalSeen& seen) -> base::Result<inspect::WalNext> {
                                       const WalMark& mark = out.read.marks.emplace_back(inspect::markOf(seen));
                                       if (mark.kind == inspect::WalRecordKind::entry && mark.crcOk)
                                           inspect::collectMemberName(seen.frame.data, out.names);
                                       bytes += mark.bytes;
                                       return bytes < kBytesPerRead ? inspect::WalNext::goOn : inspect::WalNext::stop;
                                   });
    if (!walked) return fail(walked.error());
    out.read.problems = std::move(walked->problems);
    out.read.next = walked->next;
    out.read.more = walked->more;
    if (quiet && out.read.marks.empty()) {
        auto lost = inspect::findLostPart(fs, out.directory, out.read.next, inspect::OffsetFormat::hex);
        if (lost) out.lost = std::move(*lost);
    }
    return out;
}

void WalLog::refresh() {
    if (m_busy || m_folder.isEmpty()) return;
    m_busy = true;
    std::vector<WalMark> known;
    if (m_marks.size() > 1) known = {m_marks[0], m_marks[m_marks.size() - 2], m_marks[m_marks.size() - 1]};
    onPool(
        this,
        [folder = m_folder.toStdString(), known = std::move(known), quiet = m_quietReads == kQuietLooks,
         from = m_next] { return read(folder, known, quiet, from); },
        [this](Reading reading) { take(std::move(reading)); });
}

// What is wrong at the end of the data is found again with each look, until more is written there.
void WalLog::takeProblems(const WalPosition& before, Reading& reading) {
    const auto there = [&before](const WalProblem& each) { return problemIsAt(each, before); };
    if (reading.read.marks.empty() && !reading.lost && std::any_of(m_problems.begin(), m_problems.end(), there)) return;
    std::erase_if(m_problems, there);
    if (reading.lost) {  // more exact than what reading says of the same place
        m_problems.push_back(std::move(*reading.lost));
        return;
    }
    for (WalProblem& each : reading.read.problems)
        if (!each.unfinished || m_quietReads >= kQuietLooks) m_problems.push_back(std::move(each));
}

void WalLog::take(Reading reading) {
    m_busy = false;
    if (reading.rewritten) {
        restart();
        refresh();
        return;
    }
    const auto shown = [this] {
        return std::tuple(m_error, m_directory, m_more, m_segments, m_problems.size(), m_marks.size());
    };
    const auto before = shown();
    m_error = reading.error ? say(*reading.error) : QString();
    if (!reading.directory.empty()) m_directory = std::move(reading.directory);
    m_more = !reading.error && reading.read.more;
    if (!reading.error) takeRecords(reading);
    if (shown() != before) emit changed();
    if (m_more && m_timer.isActive()) refresh();
}

void WalLog::takeRecords(Reading& reading) {
    m_segments = std::move(reading.segments);
    m_quietReads = reading.read.marks.empty() ? std::min(m_quietReads + 1, kQuietLooks + 1) : 0;
    takeProblems(m_next, reading);
    m_next = reading.read.next;
    for (const WalMark& mark : reading.read.marks) {
        m_marks.append(mark);
        m_overview.add(mark);
    }
    if (!reading.read.marks.empty()) emit grown();
    addNames(reading.names);
}

std::uint64_t WalLog::bytesRead(std::uint64_t segment) const {
    const std::size_t end = m_marks.countBefore(segment + 1, 0);
    return end == 0 || m_marks[end - 1].segment != segment ? 0 : m_marks[end - 1].end();
}

qint64 WalLog::recordAt(std::uint64_t segment, std::uint64_t offset) const {
    const std::size_t end = m_marks.countBefore(segment, offset + 1);
    if (end == 0 || m_marks[end - 1].segment != segment || offset >= m_marks[end - 1].end()) return -1;
    return static_cast<qint64>(end) - 1;
}

qint64 WalLog::recordOfEntry(std::uint64_t index, std::uint64_t term) const {
    const auto record = m_overview.recordOfEntry(index, term);
    return record ? static_cast<qint64>(*record) : -1;
}

qint64 WalLog::lastEntry() const {
    const inspect::RecordSet& entries = m_overview.entries();
    return entries.count() == 0 ? -1 : static_cast<qint64>(entries.recordAt(entries.count() - 1));
}

}  // namespace raftarium::gui
