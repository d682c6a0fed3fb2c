// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/exercises/student/exercise_task.h"

#include "cluster/control/action/command_text.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "gui/panels/node/terminal.h"

namespace raftarium::gui {
namespace {

std::string connectionCommand(const std::string& cluster) {
    const auto spec = control::readSpec(control::clusterDirectory(cluster));
    if (!spec) return {};
    return control::etcdctlSetup(control::serversOf(*spec)) + " RAFTARIUM_CLUSTER=" + control::shellWord(cluster);
}

}  // namespace

void ExerciseTask::show(exercise::Progress progress) {
    if (progress.phase == exercise::Progress::Phase::preparing)
        m_connection.clear();
    else if (m_connection.empty())
        m_connection = connectionCommand(progress.cluster);
    m_progress = std::move(progress);
    retranslate();
}

void ExerciseTask::retranslate() {
    m_goals.show(goalRows(m_progress.goals));
    emit changed();
}

void ExerciseTask::showHint() {
    if (m_hintsShown >= hintCount()) return;
    ++m_hintsShown;
    emit changed();
}

bool ExerciseTask::openTerminal() const {
    const auto terminal = findTerminal();
    const auto words = control::shellWords(m_connection);
    if (!terminal || !words || words->empty()) return false;
    QStringList variables;
    for (const std::string& word : *words) variables.append(QString::fromStdString(word));
    variables.removeFirst();  // "export"
    return gui::openTerminal(*terminal, variables,
                             tr("In this shell, etcdctl and raftariumctl connect to the cluster of your exercise."));
}

int ExerciseTask::goalsReached() const {
    return static_cast<int>(std::ranges::count(m_goals.rows(), true, &GoalRow::reached));
}

int ExerciseTask::points() const {
    int sum = 0;
    for (const GoalRow& goal : m_goals.rows()) sum += goal.reached ? goal.points : 0;
    return sum;
}

int ExerciseTask::pointsMax() const {
    int sum = 0;
    for (const GoalRow& goal : m_goals.rows()) sum += goal.points;
    return sum;
}

QString ExerciseTask::forbidden() const {
    QStringList verbs;
    for (const std::string& verb : m_progress.forbidden) verbs.append(QString::fromStdString(verb));
    return verbs.join(QStringLiteral(", "));
}

QStringList ExerciseTask::hints() const {
    QStringList shown;
    for (int i = 0; i < hintsShown(); ++i) shown.append(localized(m_progress.hints[static_cast<std::size_t>(i)]));
    return shown;
}

}  // namespace raftarium::gui
