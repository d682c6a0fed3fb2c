// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of Laboratory that builds its lists and captions in the current language.
#include "cluster/schedule/library.h"
#include "gui/session/models/text/say.h"
#include "gui/teaching/laboratory/laboratory.h"
#include "gui/teaching/lessons/schedule_looks.h"

#include <algorithm>

namespace raftarium::gui {
namespace {

// Returns the number of steps up to and including the first violation. Later objections do not explain it.
std::size_t stepsUntilViolation(const std::vector<laboratory::StepReport>& reports) {
    const auto first = std::ranges::find_if(reports, [](const auto& report) { return report.broken.has_value(); });
    return std::min(static_cast<std::size_t>(first - reports.begin()) + 1, reports.size());
}

}  // namespace

QString Laboratory::inLanguage(const schedule::Words& words) const {
    return QString::fromStdString(words.in(m_language));
}

void Laboratory::listSteps() {
    m_steps.show(rowsOf(m_without, false));
    m_stepsWithRule.show(m_ruleEnabled ? rowsOf(m_with, true) : std::vector<StepRow>());
}

std::vector<StepRow> Laboratory::rowsOf(const Reports& reports, bool ruleEnabled) const {
    std::vector<StepRow> rows;
    for (std::size_t at = 0; at < m_schedule.steps.size(); ++at) {
        StepRow row;
        row.number = static_cast<int>(at) + 1;
        row.action = say(schedule::textOf(m_schedule.steps[at]));
        row.decides = m_difference && m_difference->step == at;
        if (at < reports.size()) {
            row.played = true;
            row.outcome = say(reports[at].said);
            row.prevented = !reports[at].happened;
            row.breaks = reports[at].broken && laboratory::stepOf(reports.back().broken->later, reports) == at + 1;
            if (!m_difference && !ruleEnabled)
                row.decides = reports[at].objection.has_value() && at < stepsUntilViolation(reports);
        }
        rows.push_back(std::move(row));
    }
    return rows;
}

const laboratory::StepReport* Laboratory::shownReport() const {
    return m_shown == 0 || m_shown > played() ? nullptr : &reports()[static_cast<std::size_t>(m_shown) - 1];
}

QString Laboratory::sentence() const {
    if (m_status == Failed) return m_error;
    if (m_status == Preparing && !disablesRule()) return tr("Starting the nodes.");
    if (m_status == Preparing)
        return m_ruleEnabled ? tr("Starting new nodes with the rule enabled.")
                             : tr("Starting the nodes with one rule disabled.");
    // Describe the running step before it is animated.
    if (m_status == Moving) return tr("%1.").arg(say(schedule::textOf(m_schedule.steps[reports().size()])));
    const laboratory::StepReport* report = shownReport();
    if (!report && !disablesRule()) return tr("These nodes follow all of Raft’s rules.");
    if (!report)
        return m_ruleEnabled ? tr("The rule is enabled again. The same steps will now run on new nodes.")
                             : tr("One rule is disabled on these nodes. %1").arg(without());
    const schedule::Words& ending = m_ruleEnabled ? m_schedule.with : m_schedule.about;
    const bool asWritten = report->broken.has_value() == (!m_ruleEnabled && m_schedule.breaks.has_value());
    if (report->step + 1 == m_schedule.steps.size() && asWritten && !ending.empty()) return inLanguage(ending);
    if (!report->happened) return tr("This step cannot happen: %1.").arg(say(report->said));
    const schedule::Step& step = m_schedule.steps[report->step];
    if (!m_ruleEnabled && !step.say.empty()) return inLanguage(step.say);
    return tr("%1. %2.").arg(say(schedule::textOf(step)), say(report->said));
}

Looks Laboratory::looks() const { return looksForSchedule(m_schedule); }

int Laboratory::held() const {
    const laboratory::StepReport* report = shownReport();
    return report ? static_cast<int>(report->held.size()) : 0;
}

QString Laboratory::rule() const { return say(base::Text{schedule::ruleInfo(m_schedule.without).title, {}}); }
QString Laboratory::without() const { return say(base::Text{schedule::ruleInfo(m_schedule.without).without, {}}); }

ObjectionRow Laboratory::objection() const {
    for (auto at = std::min(static_cast<std::size_t>(m_shown), stepsUntilViolation(m_without)); at-- > 0;) {
        const std::optional<laboratory::Objection>& found = m_without[at].objection;
        if (!found) continue;
        QStringList values;
        for (const observe::RuleDecision::Side& side : found->decision.sides) {
            const QString who = say(side.who), value = QString::number(side.value);
            values << (side.second ? tr("%1: term %2, index %3").arg(who, value).arg(*side.second)
                                   : tr("%1: %2").arg(who, value));
        }
        return {static_cast<int>(at) + 1, QString::fromStdString(found->member), values.join(u'\n'),
                say(found->decision.said), say(m_without[at].said)};
    }
    return {};
}

QString Laboratory::lightOf(const Reports& reports) const {
    const auto shown = static_cast<std::size_t>(m_shown);
    const laboratory::StepReport* report = shown == 0 || shown > reports.size() ? nullptr : &reports[shown - 1];
    if (!report || !report->broken) return {};
    const Invariants& lights = *m_session.invariants();
    return lights.data(lights.index(static_cast<int>(report->broken->property)), Invariants::NameRole).toString();
}

QList<FactRow> Laboratory::facts() const {
    const laboratory::StepReport* report = shownReport();
    if (!report || !report->broken) return {};
    QList<FactRow> rows;
    for (const observe::Fact* fact : {&report->broken->earlier, &report->broken->later})
        rows.append({say(fact->text), static_cast<int>(laboratory::stepOf(*fact, reports()))});
    return rows;
}

}  // namespace raftarium::gui
