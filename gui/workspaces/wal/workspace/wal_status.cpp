// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/workspace/wal_status.h"

#include "gui/kit/canvas/size_text.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {

void WalStatus::setLog(WalModel* log) {
    if (log == m_log) return;
    if (m_log) m_log->disconnect(this);
    m_log = log;
    if (log) {
        connect(log, &WalModel::stateChanged, this, &WalStatus::changed);
        connect(log, &WalModel::chosenChanged, this, &WalStatus::changed);
    }
    emit logChanged();
    emit changed();
}

QList<WalSpan> WalStatus::summary() const {
    if (!m_log || m_log->total() == 0) return {};
    const inspect::WalOverview& overview = m_log->log().overview();
    QString text;
    const auto add = [&text](const QString& part) { text += QStringLiteral(" · ") + part; };
    if (overview.firstIndex() != 0)
        add(tr("entries %1–%2 in %n terms", nullptr, static_cast<int>(overview.terms().size()))
                .arg(overview.firstIndex())
                .arg(overview.lastIndex()));
    for (const auto& [first, last] : overview.skippedEntries())
        add(tr("%1–%2 only in a snapshot").arg(first).arg(last));
    const inspect::WalMark& state = overview.hardState();
    if (state.term != 0) add(tr("recorded commit %1").arg(state.index));
    if (state.vote != 0 && !m_brief)
        add(tr("voted for %1").arg(say(inspect::memberText(state.vote, m_log->log().names()))));
    return {{tr("%Ln records", nullptr, static_cast<int>(m_log->total())), QStringLiteral("name")},
            {text + QStringLiteral(" · "), QStringLiteral("plain")}};
}

QList<WalSpan> WalStatus::verdict() const {
    if (!m_log || m_log->total() == 0) return {};
    const auto& problems = m_log->log().problems();
    const auto damaged = std::count_if(problems.begin(), problems.end(),
                                       [](const inspect::WalProblem& problem) { return !problem.unfinished; });
    if (damaged > 0)
        return {{tr("✗ damaged in %Ln places", nullptr, static_cast<int>(damaged)), QStringLiteral("bad")}};
    if (m_log->reading()) return {{tr("CRC chain valid so far"), QStringLiteral("prose")}};
    return {{QStringLiteral("✓ ") + tr("CRC chain valid"), QStringLiteral("good")}};
}

int WalStatus::hardStates() const {
    if (!m_log) return 0;
    const inspect::RecordSet& others = m_log->log().overview().withoutHardStates();
    return static_cast<int>(others.size() - others.count());
}

std::vector<inspect::WalSegmentInfo> WalStatus::segments(bool reserved) const {
    std::vector<inspect::WalSegmentInfo> segments;
    if (m_log) segments = m_log->log().segments();
    std::erase_if(segments, [reserved](const inspect::WalSegmentInfo& each) { return each.reserved != reserved; });
    return segments;
}

QStringList WalStatus::segmentNames() const {
    QStringList names;
    for (const auto& segment : segments()) names << tr("Segment %1").arg(segment.sequence);
    return names;
}

QStringList WalStatus::segmentSizes() const {
    QStringList sizes;
    for (const auto& segment : segments())
        sizes << tr("%1 of %2")
                     .arg(sizeText(static_cast<std::int64_t>(m_log->log().bytesRead(segment.sequence))),
                          sizeText(static_cast<std::int64_t>(segment.bytes)));
    return sizes;
}

int WalStatus::segment() const {
    if (!m_log || m_log->chosen() < 0) return 0;
    const std::uint64_t sequence = m_log->log().marks()[static_cast<std::size_t>(m_log->chosen())].segment;
    const auto all = segments();
    return static_cast<int>(
        std::count_if(all.begin(), all.end(), [sequence](const auto& each) { return each.sequence < sequence; }));
}

QString WalStatus::reserved() const {
    const auto files = segments(true);
    return files.empty() ? QString() : QString::fromStdString(files.front().name);
}

int WalStatus::lastEntry() const { return m_log ? static_cast<int>(m_log->log().lastEntry()) : -1; }

int WalStatus::offsetDigits() const {
    std::uint64_t longest = 0;
    for (const auto& segment : segments()) longest = std::max(longest, m_log->log().bytesRead(segment.sequence));
    return static_cast<int>(walOffsetText(longest).size());
}

int WalStatus::indexDigits() const {
    return m_log ? static_cast<int>(QString::number(m_log->log().overview().lastIndex()).size()) : 0;
}

int WalStatus::firstRecordOf(int segment) const {
    const auto all = segments();
    const auto at = static_cast<std::size_t>(segment);
    return at < all.size() ? static_cast<int>(m_log->log().marks().countBefore(all[at].sequence, 0)) : -1;
}

QStringList WalStatus::folderNames(const QStringList& paths) const {
    QStringList names;
    for (int parts = 1; parts <= 3; ++parts) {
        names.clear();
        for (const QString& path : paths) names << path.section(u'/', -parts, -1, QString::SectionSkipEmpty);
        if (QStringList(names).removeDuplicates() == 0) break;
    }
    return names;
}

}  // namespace raftarium::gui
