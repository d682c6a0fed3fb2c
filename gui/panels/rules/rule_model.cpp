// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/rules/rule_model.h"

#include "gui/models/node_knowledge.h"
#include "gui/models/text/say.h"
#include "gui/models/text/time_text.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr qint64 kRulesReadableMs = 100;  // what changes faster cannot be read

QString wordOf(observe::RuleOutcome outcome) {
    switch (outcome) {
        case observe::RuleOutcome::passed:
            return QStringLiteral("passed");
        case observe::RuleOutcome::refused:
            return QStringLiteral("refused");
        case observe::RuleOutcome::waits:
            break;
    }
    return QStringLiteral("waits");
}

QVariantList sidesOf(const observe::RuleDecision& decision) {
    QVariantList out;
    for (const auto& side : decision.sides)
        out << QVariantMap{{"who", say(side.who)},
                           {"value", static_cast<double>(side.value)},
                           {"second", side.second ? QString::number(*side.second) : QString()},
                           {"term", decision.terms}};
    return out;
}

}  // namespace

int RuleModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QHash<int, QByteArray> RuleModel::roleNames() const {
    return {{TitleRole, "title"}, {GroupRole, "group"}, {StateRole, "outcome"},         {DecidedRole, "decides"},
            {SaidRole, "said"},   {SidesRole, "sides"}, {ComparisonRole, "comparison"}, {TimeRole, "time"}};
}

QVariant RuleModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    const Row& row = m_rows[static_cast<std::size_t>(index.row())];
    switch (role) {
        case TitleRole:
            return row.title;
        case GroupRole:
            return row.group;
        case StateRole:
            return row.state;
        case DecidedRole:
            return row.decided;
        case SaidRole:
            return row.said;
        case SidesRole:
            return row.sides;
        case ComparisonRole:
            return row.comparison;
        case TimeRole:
            return row.time;
        default:
            return {};
    }
}

void RuleModel::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    if (session) {
        connect(session, &Session::frameAdvanced, this, &RuleModel::frame);
        connect(session, &Session::phaseChanged, this, &RuleModel::refresh);
        connect(session->roster(), &Roster::selectionChanged, this, &RuleModel::refresh);
    }
    emit sessionChanged();
    refresh();
}

void RuleModel::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    emit activeChanged();
    refresh();
}

void RuleModel::frame() {
    if (!m_session || !m_active || m_seen == m_session->viewCount()) return;
    const bool jumped = m_jumps != m_session->player()->jumpCount();
    if (!jumped && m_shownAt.isValid() && m_shownAt.elapsed() < kRulesReadableMs) return;
    refresh();
}

RuleModel::Row RuleModel::rowOf(const observe::RuleEntry& entry, const observe::NodeState* node,
                                const std::vector<observe::Rule>& last) const {
    Row row;
    row.title = say(base::Text{entry.title, {}});
    row.state = QStringLiteral("never");
    if (!node) return row;
    const bool on = observe::isOn(entry, node->pace);
    const auto fired = node->rules.find(entry.rule);
    const bool testedLast = std::find(last.begin(), last.end(), entry.rule) != last.end();
    if (!on && !testedLast) row.state = QStringLiteral("off");
    if (fired == node->rules.end()) return row;
    const observe::FiredRule& how = fired->second;
    const observe::RuleDecision decision = observe::decisionOf(entry.rule, how.values, m_session->view());
    row.atNs = how.atNs;
    row.event = {node->id, how.sequence, how.atNs};
    row.time = timeText(how.atNs - m_session->player()->beginNs(), 1);
    if (on || testedLast) row.state = testedLast ? wordOf(decision.outcome) : QStringLiteral("before");
    row.said = say(decision.said);
    row.decided = !last.empty() && last.back() == entry.rule;
    if (!row.decided) return row;
    row.sides = sidesOf(decision);
    row.comparison = QString::fromStdString(decision.comparison);
    return row;
}

void RuleModel::refresh() {
    if (!m_session || !m_active) return;
    m_seen = m_session->viewCount();
    m_jumps = m_session->player()->jumpCount();
    m_shownAt.start();
    const observe::NodeState* node = m_session->view().node(m_session->roster()->selectedId());
    const std::vector<observe::Rule> last = node ? observe::lastDecision(*node) : std::vector<observe::Rule>();
    std::vector<Row> rows;
    for (const observe::RuleEntry& entry : observe::ruleBook()) {
        rows.push_back(rowOf(entry, node, last));
        const bool begins = &entry == observe::ruleBook().data() || (&entry - 1)->group != entry.group;
        if (begins) rows.back().group = say(base::Text{observe::titleOf(entry.group), {}});
    }
    if (m_rows.size() != rows.size()) {
        beginResetModel();
        m_rows = std::move(rows);
        endResetModel();
    } else {
        for (std::size_t i = 0; i < rows.size(); ++i) {
            if (m_rows[i] == rows[i]) continue;
            m_rows[i] = std::move(rows[i]);
            const QModelIndex at = index(static_cast<int>(i));
            emit dataChanged(at, at);
        }
    }
    const auto decided = std::find_if(m_rows.begin(), m_rows.end(), [](const Row& row) { return row.decided; });
    m_decided = decided == m_rows.end() ? -1 : static_cast<int>(decided - m_rows.begin());
    const Roster& roster = *m_session->roster();
    m_member = roster.selected();
    m_hidden = !providesFacet(roster, m_session->view(), roster.selectedId(), observe::Facet::rules);
    emit changed();
}

void RuleModel::goTo(int row) {
    if (!m_session || row < 0 || row >= rowCount() || m_rows[static_cast<std::size_t>(row)].atNs == 0) return;
    const Row wanted = m_rows[static_cast<std::size_t>(row)];
    m_session->selection()->select(wanted.event);
    m_session->player()->seek(wanted.atNs);
}

}  // namespace raftarium::gui
