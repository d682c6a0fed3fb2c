// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/rules/rule_model.h"

#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/time_text.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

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
    const observe::RuleDecision decision = observe::decisionOf(entry.rule, how.values, session()->view());
    row.atNs = how.atNs;
    row.event = {node->id, how.sequence, how.atNs};
    row.time = timeText(how.atNs - session()->player()->beginNs(), 1);
    if (on || testedLast) row.state = testedLast ? wordOf(decision.outcome) : QStringLiteral("before");
    row.said = say(decision.said);
    row.decided = !last.empty() && last.back() == entry.rule;
    if (!row.decided) return row;
    row.sides = sidesOf(decision);
    row.comparison = QString::fromStdString(decision.comparison);
    return row;
}

void RuleModel::refresh() {
    const observe::NodeState* node = session()->view().node(session()->roster()->selectedId());
    const std::vector<observe::Rule> last = node ? observe::lastDecision(*node) : std::vector<observe::Rule>();
    std::vector<Row> rows;
    for (const observe::RuleEntry& entry : observe::ruleBook()) {
        rows.push_back(rowOf(entry, node, last));
        const bool begins = &entry == observe::ruleBook().data() || (&entry - 1)->group != entry.group;
        if (begins) rows.back().group = say(base::Text{observe::titleOf(entry.group), {}});
    }
    const auto decided = std::ranges::find_if(rows, &Row::decided);
    m_decided = decided == rows.end() ? -1 : static_cast<int>(decided - rows.begin());
    m_rows.show(std::move(rows));
    const Roster& roster = *session()->roster();
    m_member = roster.selected();
    m_hidden = !providesFacet(roster, session()->view(), roster.selectedId(), observe::Facet::rules);
    emit changed();
}

void RuleModel::goTo(int row) {
    if (!session() || row < 0 || row >= m_rows.count() || rows()[static_cast<std::size_t>(row)].atNs == 0) return;
    const Row wanted = rows()[static_cast<std::size_t>(row)];
    session()->selection()->select(wanted.event);
    session()->player()->seek(wanted.atNs);
}

}  // namespace raftarium::gui
