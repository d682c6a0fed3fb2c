// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has the methods of WalModel that build its rows and their text.
#include "gui/models/text/say.h"
#include "gui/wal/wal_model.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

using inspect::WalMark;
using inspect::WalRecordKind;

namespace {

QString recordKindText(const WalMark& mark) {
    switch (mark.kind) {
        case WalRecordKind::metadata:
            return WalModel::tr("metadata");
        case WalRecordKind::entry:
            return mark.confChange ? WalModel::tr("members") : WalModel::tr("entry");
        case WalRecordKind::state:
            return WalModel::tr("state");
        case WalRecordKind::crc:
            return WalModel::tr("crc");
        case WalRecordKind::snapshot:
            return WalModel::tr("snapshot");
        case WalRecordKind::unknown:
            break;
    }
    return WalModel::tr("unknown");
}

constexpr qsizetype kProblemsListed = 100;

QString digits(std::uint64_t value) { return QString::number(value); }

}  // namespace

int WalModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : m_rows.rowCount(); }

QHash<int, QByteArray> WalModel::roleNames() const {
    return {{NumberRole, "number"}, {OffsetRole, "offset"}, {KindRole, "kind"},   {TermRole, "term"},
            {IndexRole, "entry"},   {TextRole, "text"},     {CrcOkRole, "crcOk"}, {FoldedRole, "folded"}};
}

QVariant WalModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const WalRows::Row row = m_rows.at(index.row());
    const WalMark mark = m_log->marks()[row.records.first];
    switch (role) {
        case NumberRole:
            return static_cast<double>(row.records.first);
        case OffsetRole:
            return QString::number(mark.offset, 16);
        case KindRole:
            return recordKindText(mark);
        case TermRole:
            return static_cast<double>(mark.term);
        case IndexRole:
            return mark.kind == WalRecordKind::entry ? digits(mark.index) : QString();
        case Qt::DisplayRole:
        case TextRole:
            return row.folded ? foldedText(row.records) : textOf(row.records.first);
        case CrcOkRole:
            return mark.crcOk;
        case FoldedRole:
            return row.folded;
        default:
            return {};
    }
}

QString WalModel::foldedText(const WalRows::Range& range) const {
    const auto& marks = m_log->marks();
    const inspect::RecordSet& entries = m_log->overview().entries();
    const std::size_t first = entries.countBefore(range.first), end = entries.countBefore(range.first + range.count);
    const QString from = digits(range.first), to = digits(range.first + range.count - 1);
    if (first == end) return tr("records %1 to %2: commit index updates").arg(from, to);
    return tr("records %1 to %2: entries %3 to %4 and their commits")
        .arg(from, to, digits(marks[entries.recordAt(first)].index), digits(marks[entries.recordAt(end - 1)].index));
}

QString WalModel::textOf(std::size_t record) const {
    const WalMark mark = m_log->marks()[record];
    if (mark.kind == WalRecordKind::state) {
        const QString commit = digits(mark.index);
        if (mark.vote == 0) return tr("commit %1, no vote").arg(commit);
        return tr("commit %1, vote %2").arg(commit, say(inspect::memberText(mark.vote, m_log->names())));
    }
    const inspect::WalSummary* summary = summaryOf(record);
    if (!summary) return {};
    const QString text = say(summary->line());
    return m_log->overview().isOverwritten(mark) ? tr("%1 (overwritten)").arg(text) : text;
}

void WalModel::showSummaries(std::size_t first, std::size_t last) {
    if (first < m_rows.recordCount())
        emit dataChanged(index(m_rows.rowOf(first)), index(m_rows.rowOf(std::min(last, m_rows.recordCount() - 1))),
                         {TextRole});
    emit detailsChanged();
}

std::optional<inspect::EntryOutcome> WalModel::outcomeOf(const WalMark& mark) const {
    if (!m_outcomes || mark.kind != WalRecordKind::entry || !mark.crcOk || m_log->overview().isOverwritten(mark))
        return std::nullopt;
    return m_outcomes->outcome(mark.index, mark.term);
}

QString WalModel::missingEntryText(std::uint64_t index) const {
    const inspect::WalOverview& overview = m_log->overview();
    if (reading()) return tr("Entry %1 is not in the part of the WAL that has been read.").arg(index);
    if (overview.firstIndex() == 0) return tr("This log has no entries.");
    return tr("This log has no entry %1. It contains entries %2 to %3.")
        .arg(digits(index), digits(overview.firstIndex()), digits(overview.lastIndex()));
}

bool WalModel::eventFilter(QObject* object, QEvent* event) {
    if (event->type() != QEvent::LanguageChange || object != QCoreApplication::instance()) return false;
    if (rowCount() > 0) emit dataChanged(index(0), index(rowCount() - 1));
    if (m_active) publishState();
    emit detailsChanged();
    return false;
}

void WalModel::publishState() {
    std::vector<WalSegmentRow> rows;
    for (const auto& segment : m_log->segments()) {
        const std::uint64_t used = segment.reserved ? 0 : m_log->bytesRead(segment.sequence);
        rows.push_back({QString::fromStdString(segment.name), static_cast<double>(segment.sequence),
                        static_cast<double>(segment.firstIndex), static_cast<double>(used),
                        static_cast<double>(segment.bytes), segment.reserved});
    }
    m_segments.show(std::move(rows));
    emit stateChanged();
}

WalSegmentRow WalModel::segmentOrNewest(double sequence) const {
    WalSegmentRow found;
    for (const WalSegmentRow& row : m_segments.rows()) {
        if (row.reserved) continue;
        found = row;
        if (row.sequence == sequence) break;
    }
    return found;
}

QList<WalProblemRow> WalModel::problems() const {
    QList<WalProblemRow> rows;
    while (rows.size() < std::min<qsizetype>(kProblemsListed, std::ssize(m_log->problems())))
        rows << problemAt(static_cast<int>(rows.size()));
    return rows;
}

WalProblemRow WalModel::problemAt(int position) const {
    if (position < 0 || position >= std::ssize(m_log->problems())) return {};
    const inspect::WalProblem& problem = m_log->problems()[static_cast<std::size_t>(position)];
    const QString pattern =
        problem.unfinished
            ? tr("%1 at offset %2: %3. This incomplete write will be truncated the next time the node starts.")
            : tr("%1 at offset %2: %3");
    return {
        pattern.arg(QString::fromStdString(problem.segment), walOffsetWithPrefix(problem.offset), say(problem.text)),
        static_cast<double>(m_log->recordAt(problem.sequence, problem.offset)), problem.unfinished};
}

}  // namespace raftarium::gui
