// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/stage/stage_model.h"

#include "gui/glyphs/node_knowledge.h"
#include "gui/models/text/role_text.h"
#include "gui/stage/ring_labels.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

// What a view must read again. Under load a row changes with every frame, but seldom in all of its parts.
QList<int> changedRoles(const StageModel::Row& a, const StageModel::Row& b) {
    QList<int> roles;
    const auto add = [&roles](bool differs, int role) {
        if (differs) roles.append(role);
    };
    using Model = StageModel;
    add(a.name != b.name, Model::NameRole);
    add(a.discName != b.discName, Model::DiscNameRole);
    add(a.centre != b.centre, Model::CentreRole);
    add(a.words != b.words, Model::WordsRole);
    add(a.termText != b.termText, Model::TermTextRole);
    add(a.line != b.line, Model::LineRole);
    add(a.ink != b.ink, Model::InkRole);
    add(a.dim != b.dim, Model::DimRole);
    add(a.alarmed != b.alarmed, Model::AlarmedRole);
    add(a.process != b.process, Model::ProcessRole);
    add(a.role != b.role, Model::RoleRole);
    add(a.name != b.name || a.line != b.line || a.termText != b.termText || a.reason != b.reason ||
            a.details != b.details,
        Model::DescriptionRole);
    return roles;
}

}  // namespace

int StageModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant StageModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const Row& row = m_rows[static_cast<std::size_t>(index.row())];
    switch (role) {
        case Qt::DisplayRole:
        case NameRole:
            return row.name;
        case CentreRole:
            return row.centre;
        case WordsRole:
            return row.words;
        case TermTextRole:
            return row.termText;
        case InkRole:
            return row.ink;
        case LineRole:
            return row.line;
        case DimRole:
            return row.dim;
        case AlarmedRole:
            return row.alarmed;
        case ProcessRole:
            return static_cast<int>(row.process);
        case RoleRole:
            return row.role;
        case DescriptionRole:
            if (!row.reason.isEmpty()) return tr("%1 is stopped: %2").arg(row.name, row.reason);
            return tr("%1, %2, %3")
                .arg(row.name, row.line,
                     row.details.isEmpty() ? row.termText : QStringLiteral("%1 · %2").arg(row.termText, row.details));
        case DiscNameRole:
            return row.discName;
        default:
            return {};
    }
}

QHash<int, QByteArray> StageModel::roleNames() const {
    return {{NameRole, "name"},       {DiscNameRole, "discName"}, {CentreRole, "centre"},
            {WordsRole, "words"},     {TermTextRole, "termText"}, {InkRole, "ink"},
            {LineRole, "line"},       {DimRole, "dim"},           {AlarmedRole, "alarmed"},
            {ProcessRole, "process"}, {RoleRole, "role"},         {DescriptionRole, "description"}};
}

QVariant StageModel::named(const QString& name) const {
    for (const Row& row : m_rows)
        if (row.name == name)
            return QVariantMap{{QStringLiteral("process"), static_cast<int>(row.process)},
                               {QStringLiteral("role"), row.role},
                               {QStringLiteral("line"), row.line},
                               {QStringLiteral("reason"), row.reason}};
    return QVariantMap();
}

void StageModel::refresh(const Session& session, const StageLayout& layout, const Palette& palette,
                         const StageLooks& looks) {
    const observe::ClusterState& state = session.view();
    const std::size_t count = std::min(session.roster()->nodes().size(), layout.places.size());
    if (count != m_rows.size()) {
        beginResetModel();
        m_rows.assign(count, {});
        endResetModel();
    }
    const QStringList names = session.roster()->names();
    const std::vector<QString> discNames = ringDiscNames({names.begin(), names.end()}, layout);
    for (std::size_t i = 0; i < count; ++i) {
        const Roster::Node& ref = session.roster()->nodes()[i];
        const NodePlace& place = layout.places[i];
        Row row;
        row.name = ref.name;
        row.discName = discNames[i];
        row.centre = place.centre;
        row.words = nodeLabelRect(layout, i, looks);
        const RingLabel label = ringLabel(state, ref.id, layout, palette, looks);
        row.termText = label.termText;
        row.line = label.status;
        row.reason = label.stopReason;
        row.ink = label.ink;
        row.dim = label.dim;
        row.alarmed = label.alarmed;
        const observe::NodeState* node = state.node(ref.id);
        row.process = node ? NodeProcess::of(node->process) : NodeProcess::Stopped;
        if (node) {
            row.role = roleWord(isNamedLeader(node, state) ? observe::Role::leader : node->role);
            row.details = inferredNodeDetails(*node, state);
        }
        const QList<int> roles = changedRoles(m_rows[i], row);
        if (roles.isEmpty()) continue;
        m_rows[i] = std::move(row);
        const QModelIndex changed = index(static_cast<int>(i));
        emit dataChanged(changed, changed, roles);
    }
}

}  // namespace raftarium::gui
