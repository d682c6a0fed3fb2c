// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/wal/wal_log.h"

#include "cluster/inspect/local_files.h"
#include "gui/models/on_pool.h"
#include "gui/models/text/say.h"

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

WalLog::WalLog(QObject* parent) : QObject(parent) {
    m_timer.setInterval(kLookMs);
    connect(&m_timer, &QTimer::timeout, this, &WalLog::refresh);
}

void WalLog::setFolder(const QString& folder) {
    if (folder == m_folder) return;
    m_folder = folder;
    restart();
    if (m_active) {
        m_timer.start();
        refresh();
    }
}

void WalLog::setActive(bool active) {
    m_active = active;
    if (!active || m_folder.isEmpty()) {
        m_timer.stop();
    } else if (!m_timer.isActive()) {
        m_timer.start();
        refresh();
    }
}

void WalLog::restart() {
    m_marks.clear();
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
        out.rewritten = out.segments.front().sequence > known[0].segment;
        const auto same = inspect::readWalMarks(fs, out.directory, positionOf(known[2], &known[1]), 1);
        out.rewritten = out.rewritten || !same || same->marks.empty() || !(same->marks.front() == known[2]);
        if (out.rewritten) return out;
    }
    auto read = inspect::readWalMarks(fs, out.directory, from, kRecordsPerRead);
    if (!read) return fail(read.error());
    out.read = std::move(*read);
    // Room for the parts that follow, made on this thread: to move a hundred thousand records costs a frame.
    if (out.read.more && known.empty()) out.read.marks.reserve(4 * kRecordsPerRead);
    if (quiet && out.read.marks.empty()) {
        auto lost = inspect::findLostPart(fs, out.directory, out.read.next);
        if (lost) out.lost = std::move(*lost);
    }
    return out;
}

void WalLog::refresh() {
    if (m_busy || m_folder.isEmpty()) return;
    m_busy = true;
    std::vector<WalMark> known;
    if (m_marks.size() > 1) known = {m_marks.front(), *(m_marks.end() - 2), m_marks.back()};
    onPool(
        this,
        [folder = m_folder.toStdString(), known = std::move(known), quiet = m_quietReads == kQuietLooks,
         from = m_next] { return read(folder, known, quiet, from); },
        [this, folder = m_folder](Reading reading) { take(folder, std::move(reading)); });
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

void WalLog::take(const QString& folder, Reading reading) {
    m_busy = false;
    if (folder != m_folder || reading.rewritten) {
        if (reading.rewritten) restart();
        refresh();
        return;
    }
    const auto shown = [this] {
        return std::tuple(m_error, m_directory, m_more, m_segments, m_problems.size(), m_marks.size());
    };
    const auto before = shown();
    m_error = reading.error ? say(*reading.error) : QString();
    m_directory = std::move(reading.directory);
    m_more = !reading.error && reading.read.more;
    if (!reading.error) takeRecords(reading);
    if (shown() != before) emit changed();
    if (m_more && m_active) refresh();
}

void WalLog::takeRecords(Reading& reading) {
    m_segments = std::move(reading.segments);
    m_quietReads = reading.read.marks.empty() ? std::min(m_quietReads + 1, kQuietLooks + 1) : 0;
    takeProblems(m_next, reading);
    m_next = reading.read.next;
    const std::size_t before = m_marks.size();
    if (m_marks.empty())
        m_marks = std::move(reading.read.marks);
    else
        m_marks.insert(m_marks.end(), reading.read.marks.begin(), reading.read.marks.end());
    if (m_marks.size() != before) emit grown(before);
}

std::uint64_t WalLog::bytesRead(std::uint64_t segment) const {
    const auto after = std::upper_bound(m_marks.begin(), m_marks.end(), segment,
                                        [](std::uint64_t one, const WalMark& mark) { return one < mark.segment; });
    return after == m_marks.begin() || (after - 1)->segment != segment ? 0 : (after - 1)->end();
}

qint64 WalLog::recordAt(std::uint64_t segment, std::uint64_t offset) const {
    const auto after = std::upper_bound(
        m_marks.begin(), m_marks.end(), std::pair(segment, offset), [](const auto& place, const WalMark& mark) {
            return place < std::pair<std::uint64_t, std::uint64_t>(mark.segment, mark.offset);
        });
    if (after == m_marks.begin() || (after - 1)->segment != segment || offset >= (after - 1)->end()) return -1;
    return after - m_marks.begin() - 1;
}

qint64 WalLog::recordOfEntry(std::uint64_t index, std::uint64_t term) const {
    for (std::size_t i = m_marks.size(); i-- > 0;) {
        const WalMark& mark = m_marks[i];
        if (mark.kind == inspect::WalRecordKind::entry && mark.index == index && (term == 0 || mark.term == term))
            return static_cast<qint64>(i);
    }
    return -1;
}

}  // namespace raftarium::gui
