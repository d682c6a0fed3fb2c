// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the rows say.
#include "cluster/inspect/local_files.h"
#include "gui/models/on_pool.h"
#include "gui/models/text/say.h"
#include "gui/wal/wal_model.h"
#include "gui/widgets/with_names.h"

#include <algorithm>
#include <iterator>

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
    const WalMark& mark = m_log.marks()[row.records.first];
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
    const auto& marks = m_log.marks();
    const auto entry = [](const WalMark& mark) { return mark.kind == WalRecordKind::entry; };
    const auto begin = marks.begin() + static_cast<std::ptrdiff_t>(range.first);
    const auto end = begin + static_cast<std::ptrdiff_t>(range.count);
    const auto first = std::find_if(begin, end, entry);
    const QString from = digits(range.first), to = digits(range.first + range.count - 1);
    if (first == end) return tr("records %1 to %2: commit index updates").arg(from, to);
    const auto last = std::find_if(std::reverse_iterator(end), std::reverse_iterator(begin), entry);
    return tr("records %1 to %2: entries %3 to %4 and their commits")
        .arg(from, to, digits(first->index), digits(last->index));
}

QString WalModel::textOf(std::size_t record) const {
    const WalMark& mark = m_log.marks()[record];
    if (mark.kind == WalRecordKind::state) {
        const QString commit = digits(mark.index);
        if (mark.vote == 0) return tr("commit %1, no vote").arg(commit);
        const QString name = m_session ? m_session->roster()->nameOf(mark.vote) : QString();
        return tr("commit %1, vote %2").arg(commit, name.isEmpty() ? QString::number(mark.vote, 16) : name);
    }
    const std::size_t page = record / kPage;
    const auto found = m_pages.find(page);
    if (found != m_pages.end() && record % kPage < found->second.size()) {
        const QString text = say(found->second[record % kPage]);
        return m_session ? withNames(text, *m_session->roster()) : text;
    }
    if (std::find(m_wanted.begin(), m_wanted.end(), page) == m_wanted.end()) m_wanted.push_back(page);
    if (m_wanted.size() > kWantedMax) m_wanted.erase(m_wanted.begin());
    if (!m_fetching) m_soon->start();
    return {};
}

// The page that was asked for last is what is on the screen now.
void WalModel::readPage() {
    if (m_wanted.empty() || m_fetching) return;
    const std::size_t page = m_wanted.back();
    m_wanted.pop_back();
    const auto& marks = m_log.marks();
    const std::size_t first = page * kPage;
    if (first >= marks.size()) return;
    m_fetching = true;
    onPool(
        this,
        [directory = m_log.directory(), from = positionOf(marks[first], first > 0 ? &marks[first - 1] : nullptr)] {
            std::vector<base::Text> texts;
            const auto read = inspect::readWalRecords(inspect::localFiles(), directory, from, kPage);
            // Its segment may have been deleted, and another one read in its place.
            const bool same = read && !read->records.empty() && read->records.front().sequence == from.sequence &&
                              read->records.front().offset == from.offset;
            if (same)
                for (const auto& record : read->records) texts.push_back(record.text);
            return texts;
        },
        [this, page, directory = m_log.directory()](std::vector<base::Text> texts) {
            m_fetching = false;
            if (!m_wanted.empty()) m_soon->start();
            const std::size_t begin = page * kPage;
            if (directory != m_log.directory() || begin >= m_rows.recordCount() || texts.empty()) return;
            if (m_pages.size() >= kPagesMax) m_pages.clear();
            m_pages[page] = std::move(texts);
            const std::size_t end = std::min(begin + kPage, m_rows.recordCount());
            emit dataChanged(index(m_rows.rowOf(begin)), index(m_rows.rowOf(end - 1)), {TextRole});
        });
}

QVariantList WalModel::segments() const {
    QVariantList out;
    for (const auto& segment : m_log.segments())
        out << QVariantMap{{"name", QString::fromStdString(segment.name)},
                           {"sequence", static_cast<double>(segment.sequence)},
                           {"from", static_cast<double>(segment.firstIndex)},
                           {"used", segment.reserved ? 0.0 : static_cast<double>(m_log.bytesRead(segment.sequence))},
                           {"size", static_cast<double>(segment.bytes)},
                           {"reserved", segment.reserved}};
    return out;
}

QVariantList WalModel::problems() const {
    QVariantList out;
    for (const auto& problem : m_log.problems()) {
        const QString text = say(problem.text), place = digits(problem.offset);
        const QString segment = QString::fromStdString(problem.segment);
        out << QVariantMap{
            {"text",
             problem.unfinished
                 ? tr("%1 at offset %2: %3. This incomplete write will be truncated the next time the node starts.")
                       .arg(segment, place, text)
                 : tr("%1 at offset %2: %3").arg(segment, place, text)},
            {"record", static_cast<double>(m_log.recordAt(problem.sequence, problem.offset))},
            {"torn", problem.unfinished}};
    }
    return out;
}

}  // namespace raftarium::gui
