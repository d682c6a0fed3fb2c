// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/changes/change_rows.h"

#include "gui/kit/canvas/size_text.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {

ChangeRows::ChangeRows(QObject* parent) : Rows(parent) {
    m_readSoon.setSingleShot(true);
    connect(&m_readSoon, &QTimer::timeout, this, &ChangeRows::readDetails);
}

void ChangeRows::show(std::shared_ptr<const inspect::ChangeListing> listing) {
    std::string checked(listing->set ? listing->set->changes.size() : 0, 0);
    if (listing->set == m_listing->set && !m_selected.empty())
        for (const std::uint32_t position : listing->rows)
            if (position < checked.size()) checked[position] = m_checked[position];
    m_read.cancel();
    m_details.clear();
    m_wanted.clear();
    // The same listing is shown again for another language, and the view then keeps its place.
    if (listing != m_listing) {
        beginResetModel();
        m_listing = std::move(listing);
        m_checked = std::move(checked);
        endResetModel();
        emit countChanged();
    }
    publishSelection();
}

const inspect::KeyChange* ChangeRows::changeAt(int row) const {
    if (row < 0 || row >= count()) return nullptr;
    const std::uint32_t position = m_listing->rows[static_cast<std::size_t>(row)];
    return position == inspect::ChangeListing::kHeading ? nullptr : &m_listing->set->changes[position];
}

QString ChangeRows::countsText(const inspect::ChangeListing::Counts& counts) {
    QStringList parts;
    if (counts.added > 0) parts << tr("%L1 added").arg(counts.added);
    if (counts.changed > 0) parts << tr("%L1 changed").arg(counts.changed);
    if (counts.deleted > 0) parts << tr("%L1 deleted").arg(counts.deleted);
    if (counts.uncertain > 0) parts << tr("%L1 of them uncertain").arg(counts.uncertain);
    return parts.join(QStringLiteral(" · "));
}

QString ChangeRows::writerText(const inspect::KeyChange& change, const inspect::ChangeDetails& details, bool brief) {
    const QString stamp = textOfBytes(details.manager.time),
                  time = stamp.section(u'T', brief ? 1 : 0).replace(u'T', u' ').replace(u'Z', QStringLiteral(" UTC"));
    QStringList parts{textOfBytes(details.manager.name),
                      change.isDeletion() && !time.isEmpty() ? tr("requested at %1").arg(time) : time};
    if (details.cause && (!brief || time.isEmpty())) parts.prepend(say(*details.cause));
    if (!details.user.empty()) parts << tr("etcd user %1").arg(textOfBytes(details.user));
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

int ChangeRows::checkedIn(std::size_t first, std::size_t end) const {
    int checked = 0;
    for (std::size_t row = first; !m_selected.empty() && row < end; ++row)
        checked += m_listing->rows[row] < m_checked.size() && m_checked[m_listing->rows[row]] != 0 ? 1 : 0;
    return checked;
}

ChangeRow ChangeRows::headingRow(std::size_t row) const {
    const auto& group = m_listing->groups.at(row);
    const auto checked = static_cast<std::size_t>(checkedIn(row, group.endRow));
    return {.name = group.namespaceName.empty() ? tr("No namespace")
                                                : tr("Namespace %1").arg(textOfBytes(std::string(group.namespaceName))),
            .summary = countsText(group.counts),
            .heading = true,
            .checked = checked > 0,
            .partly = checked > 0 && row + 1 + checked < group.endRow,
            .checkable = true};
}

QVariant ChangeRows::data(const QModelIndex& index, int role) const {
    constexpr std::size_t kNameBytes = 300;
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || role != kWholeRow) return {};
    const auto place = static_cast<std::size_t>(index.row());
    const inspect::KeyChange* change = changeAt(index.row());
    if (!change) return QVariant::fromValue(headingRow(place));
    ChangeRow row{.sign = QString(u"+~−−~"[static_cast<std::size_t>(change->kind)]),
                  .name = QString::fromStdString(base::byteTextEnds(
                      change->key.substr(m_listing->set->partsOf(change->key).root.size()), kNameBytes)),
                  .checked = m_checked[m_listing->rows[place]] != 0,
                  .checkable = change->recovered != nullptr,
                  .doubtful = change->uncertain || !change->isProven()};
    if (const inspect::HistoryVersion* last = change->last) {
        row.revision = last->exact() || last->entryId == 0
                           ? rangeText(last->revision, last->maxRevision())
                           : tr("entry %1").arg(m_listing->set->newer->entryIndex(*last));
        if (last->origin != inspect::ChangeOrigin::database)
            row.badge = last->origin == inspect::ChangeOrigin::backup ? tr("Backup") : QStringLiteral("WAL");
    }
    if (const auto known = m_details.find(index.row()); known != m_details.end()) {
        std::tie(row.summary, row.writer) = known->second;
    } else {
        m_wanted.insert(index.row());
        m_readSoon.start();
    }
    return QVariant::fromValue(row);
}

void ChangeRows::readDetails() {
    for (const int row : m_wanted) m_details[row];  // so that the row is not requested again
    onPool(
        this,
        [rows = std::exchange(m_wanted, {}), listing = m_listing] {
            Details all;
            for (const int row : rows) {
                const inspect::KeyChange& change = listing->set->changes[listing->rows[static_cast<std::size_t>(row)]];
                const auto details = listing->set->details(change);
                all[row] = details ? std::pair(say(details->summary), writerText(change, *details, true))
                                   : std::pair(say(details.error()), QString());
            }
            return all;
        },
        [this, ticket = m_read.ticket()](const Details& all) {
            if (ticket.expired()) return;
            for (const auto& [row, details] : all) {
                m_details[row] = details;
                emit dataChanged(index(row), index(row));
            }
        });
}

void ChangeRows::toggle(int row) {
    if (row >= count()) return;
    const auto first = static_cast<std::size_t>(std::max(0, row));
    const bool single = changeAt(row) != nullptr;
    const std::size_t end = single ? first + 1 : row < 0 ? m_listing->rows.size() : m_listing->groups.at(first).endRow;
    const bool checks = checkedIn(first, end) == 0;
    for (std::size_t each = first; each < end; ++each)
        if (const inspect::KeyChange* change = changeAt(static_cast<int>(each)))
            m_checked[m_listing->rows[each]] = checks && change->recovered && (single || change->isProven()) ? 1 : 0;
    publishSelection();
}

void ChangeRows::publishSelection() {
    m_selected.clear();
    for (std::size_t i = m_checked.find(1); i != std::string::npos; i = m_checked.find(1, i + 1))
        m_selected.push_back(static_cast<std::uint32_t>(i));
    if (count() > 0) emit dataChanged(index(0), index(count() - 1));
    emit selectionChanged();
}

}  // namespace raftarium::gui
