// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/log/log_model.h"

#include "cluster/common/telemetry/operation_text.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/widgets/with_names.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr qint64 kLogReadableMs = 100;  // what changes faster cannot be read

// How far an entry has come at a member; see EntryHolders.
char letterOf(const observe::NodeState* node, const observe::LogEntry& entry, bool committed) {
    if (!node) return '?';
    const observe::LogView& log = node->log;
    if (!node->has(observe::Facet::log)) {
        // A node whose commit index has reached a committed entry must have that same entry.
        if (!committed || entry.index > log.commitIndex) return '?';
        return entry.index <= log.appliedIndex ? 'a' : 'c';
    }
    if (entry.index > log.lastIndex) return '.';
    if (entry.index < log.firstIndex) return '-';
    const observe::LogEntry* there = log.find(entry.index);
    if (there && there->term != entry.term) return 'x';
    if (entry.index <= log.appliedIndex) return 'a';
    if (entry.index <= log.commitIndex) return 'c';
    return entry.index <= log.durableIndex ? 'd' : 'l';
}

}  // namespace

int LogModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QHash<int, QByteArray> LogModel::roleNames() const {
    return {{IndexRole, "entry"},        {TermRole, "term"},       {TextRole, "text"},      {BytesRole, "bytes"},
            {MembersRole, "confChange"}, {HoldersRole, "holders"}, {StateRole, "progress"}, {ConflictRole, "conflict"}};
}

QVariant LogModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const Row& row = m_rows[static_cast<std::size_t>(index.row())];
    const observe::LogEntry* entry = m_log.find(row.index);
    switch (role) {
        case IndexRole:
            return static_cast<double>(row.index);
        case TermRole:
            return static_cast<double>(row.term);
        case Qt::DisplayRole:
        case TextRole:
            return entry && m_session
                       ? withNames(QString::fromStdString(summaryOf(*entry->operation)), *m_session->roster())
                       : QString();
        case BytesRole:
            return entry ? static_cast<double>(entry->bytes) : 0.0;
        case MembersRole:
            return entry && entry->type != 0;
        case HoldersRole:
            return QString::fromStdString(row.holders);
        case StateRole:
            return QString(QLatin1Char(row.own));
        case ConflictRole:
            return row.conflict;
        default:
            return {};
    }
}

void LogModel::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    if (session) {
        connect(session, &Session::frameAdvanced, this, &LogModel::frame);
        connect(session, &Session::phaseChanged, this, &LogModel::refresh);
        connect(session->roster(), &Roster::selectionChanged, this, &LogModel::refresh);
        connect(session->links(), &CrossLinks::changed, this, &LogModel::followSelection);
    }
    emit sessionChanged();
    refresh();
    followSelection();
}

void LogModel::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    emit activeChanged();
    refresh();
    followSelection();
}

void LogModel::setSearch(const QString& search) {
    if (search == m_search) return;
    m_search = search;
    emit searchChanged();
    refresh();
}

double LogModel::olderFirst() const {
    const bool older = !m_log.entries.empty() && m_log.firstIndex < m_log.entries.front().index;
    return older ? static_cast<double>(m_log.firstIndex) : 0;
}
double LogModel::olderLast() const {
    return olderFirst() > 0 ? static_cast<double>(m_log.entries.front().index) - 1 : 0;
}

void LogModel::frame() {
    if (!m_session || !m_active || m_seen == m_session->viewCount()) return;
    const bool jumped = m_jumps != m_session->player()->jumpCount();
    if (!jumped && m_shownAt.isValid() && m_shownAt.elapsed() < kLogReadableMs) return;
    refresh();
}

bool LogModel::fits(const observe::LogEntry& entry) const {
    return m_search.isEmpty() || QString::number(entry.index) == m_search ||
           QString::fromStdString(summaryOf(*entry.operation)).contains(m_search, Qt::CaseInsensitive);
}

LogModel::Row LogModel::rowFor(const observe::LogEntry& entry, const std::vector<const observe::NodeState*>& nodes,
                               const observe::NodeState* leader) const {
    Row row;
    row.index = entry.index;
    row.term = entry.term;
    for (const observe::NodeState* node : nodes) {
        row.holders += letterOf(node, entry, entry.index <= m_log.commitIndex);
        if (node && node->id == m_session->roster()->selectedId()) row.own = row.holders.back();
    }
    // The leader of a later term has another entry there, or none: this one will be overwritten.
    if (leader && entry.index > m_log.commitIndex && leader->term > entry.term) {
        const char there = letterOf(leader, entry, false);
        row.conflict = there == 'x' || there == '.';
    }
    return row;
}

void LogModel::refresh() {
    if (!m_session || !m_active) return;
    m_seen = m_session->viewCount();
    m_jumps = m_session->player()->jumpCount();
    m_shownAt.start();
    const observe::ClusterState& view = m_session->view();
    const Roster& roster = *m_session->roster();
    const observe::NodeState* own = view.node(roster.selectedId());
    std::vector<const observe::NodeState*> nodes;
    QStringList members;
    for (const Roster::Node& node : roster.nodes()) {
        nodes.push_back(view.node(node.id));
        members << node.name;
    }
    const auto heads = [this] {
        return std::tuple(m_member, m_hidden, m_members, m_log.entries.size(), olderFirst(), olderLast());
    };
    const auto before = heads();
    const bool another = m_member != roster.selected();
    m_log = own ? own->log : observe::LogView();
    m_member = roster.selected();
    m_hidden = !providesFacet(roster, view, roster.selectedId(), observe::Facet::log);
    m_members = members;
    std::vector<Row> rows;
    for (const observe::LogEntry& entry : m_log.entries)
        if (fits(entry)) rows.push_back(rowFor(entry, nodes, view.node(view.leader)));
    if (another) {
        beginResetModel();
        m_rows = std::move(rows);
        endResetModel();
    } else {
        take(std::move(rows));
    }
    if (heads() != before) emit changed();
    findChosen();
}

// By the smallest steps, so that a list stays where it was scrolled to.
void LogModel::take(std::vector<Row> rows) {
    const std::uint64_t firstIndex = rows.empty() ? 0 : rows.front().index;
    const auto gone =
        std::find_if(m_rows.begin(), m_rows.end(), [&](const Row& row) { return row.index >= firstIndex; });
    if (gone != m_rows.begin()) {
        beginRemoveRows({}, 0, static_cast<int>(gone - m_rows.begin()) - 1);
        m_rows.erase(m_rows.begin(), gone);
        endRemoveRows();
    }
    std::size_t same = 0;
    while (same < rows.size() && same < m_rows.size() && rows[same].index == m_rows[same].index) ++same;
    if (same < m_rows.size()) {
        beginRemoveRows({}, static_cast<int>(same), static_cast<int>(m_rows.size()) - 1);
        m_rows.resize(same);
        endRemoveRows();
    }
    for (std::size_t first = 0; first < same; ++first) {
        if (rows[first] == m_rows[first]) continue;
        std::size_t last = first;
        for (; last < same && !(rows[last] == m_rows[last]); ++last) m_rows[last] = std::move(rows[last]);
        emit dataChanged(index(static_cast<int>(first)), index(static_cast<int>(last) - 1));
        first = last;
    }
    if (same == rows.size()) return;
    beginInsertRows({}, static_cast<int>(same), static_cast<int>(rows.size()) - 1);
    m_rows.insert(m_rows.end(), std::make_move_iterator(rows.begin() + static_cast<std::ptrdiff_t>(same)),
                  std::make_move_iterator(rows.end()));
    endInsertRows();
}

void LogModel::followSelection() {
    if (!m_session || !m_active) return;
    m_wanted = m_session->links()->entry();
    findChosen();
}

void LogModel::findChosen() {
    const auto found = std::find_if(m_rows.begin(), m_rows.end(), [this](const Row& row) {
        return m_wanted && row.index == m_wanted->index && (m_wanted->term == 0 || row.term == m_wanted->term);
    });
    const int chosen = found == m_rows.end() ? -1 : static_cast<int>(found - m_rows.begin());
    if (chosen == m_chosen) return;
    m_chosen = chosen;
    emit chosenChanged();
}

void LogModel::choose(int row) {
    if (!m_session || row < 0 || row >= rowCount()) return;
    const Row& chosen = m_rows[static_cast<std::size_t>(row)];
    m_session->selection()->select(observe::EntryRef{chosen.index, chosen.term});
}

}  // namespace raftarium::gui
