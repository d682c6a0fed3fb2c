// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/node/process_view.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/spec/paths.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/panels/node/terminal.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/platform.h"
#include "gui/session/models/text/time_text.h"

#include <QCoreApplication>

namespace raftarium::gui {

namespace {

constexpr qint64 kAskEveryMs = 1000;

// The words of "export A=1 B=2" behind the first.
QStringList variablesOf(const std::string& setup) {
    QStringList out;
    const auto words = control::shellWords(setup);
    if (!words) return out;
    for (std::size_t i = 1; i < words->size(); ++i) out << QString::fromStdString((*words)[i]);
    return out;
}

}  // namespace

void ProcessView::opened(Session*) {
    m_member.clear();
    m_askedAt.invalidate();
}

void ProcessView::refresh() {
    const Roster& roster = *session()->roster();
    const Roster::Endpoint* shown = nullptr;
    for (const Roster::Endpoint& member : roster.endpoints())
        if (member.name == roster.selected()) shown = &member;
    const QString name = shown ? shown->name : QString();
    const std::string line =
        shown ? control::etcdctlSetup({{shown->address.toStdString()}, shown->credentials}) : std::string();
    const bool other = name != m_member || QString::fromStdString(line) != m_setup;
    if (other) {
        m_member = name;
        m_setup = QString::fromStdString(line);
        m_variables = line.empty() ? QStringList() : variablesOf(line);
        m_dataDir = shown && shown->can().localProcess ? shown->dataDir : QString();
        m_text.clear();
        m_dataSize.clear();
        m_output.clear();
        m_askedAt.invalidate();
        emit changed();
    }
    const observe::NodeState* now = session()->history().live().node(roster.selectedId());
    if (here() && (!m_askedAt.isValid() || m_askedAt.elapsed() >= kAskEveryMs)) ask(now ? now->pid : 0);
}

void ProcessView::ask(int pid) {
    if (m_asking) return;
    m_asking = true;
    m_askedAt.start();
    const QString log = QString::fromStdString(
        control::logFile(control::clusterDirectory(session()->clusterName().toStdString()), m_member.toStdString()));
    onPool(
        this,
        [dir = m_dataDir, log, pid] {
            return Answer{pid > 0 ? readProcess(pid) : std::nullopt, readMemberFiles(dir, log)};
        },
        [this, member = m_member, pid](const Answer& answer) { take(member, pid, answer); });
}

void ProcessView::take(const QString& member, int pid, const Answer& answer) {
    m_asking = false;
    if (member != m_member) {
        m_askedAt.invalidate();
        return;
    }
    m_text = answer.process ? textOf(pid, *answer.process) : tr("not running");
    const observe::NodeState* now =
        session() ? session()->history().live().node(session()->roster()->idOf(member)) : nullptr;
    if (pid == 0 && now && now->process == observe::ProcessState::running) m_text = tr("running");
    m_dataSize = sizeText(answer.files.dataBytes);
    m_output = answer.files.output;
    emit changed();
}

QString ProcessView::textOf(int pid, const ProcessFigures& now) {
    const QString up = timeText(now.upMs * base::kMillisecond, 0), memory = sizeText(now.residentBytes);
    const ProcessFigures before = m_before;
    const bool compared = pid == m_pid && now.upMs > before.upMs;
    m_before = now;
    m_pid = pid;
    if (!compared) return tr("%1, up %2, %3").arg(QString::number(pid), up, memory);
    const auto share = 100 * (now.cpuMs - before.cpuMs) / (now.upMs - before.upMs);
    return tr("%1, up %2, %3, %4% CPU").arg(QString::number(pid), up, memory, QString::number(share));
}

bool ProcessView::canOpenTerminal() const { return findTerminal().has_value(); }

void ProcessView::openTerminal() {
    if (!session() || m_variables.isEmpty() || session()->api()->readOnly()) return;
    const auto terminal = findTerminal();
    QStringList variables = m_variables;
    variables << QStringLiteral("RAFTARIUM_CLUSTER=") + session()->clusterName();
    const QString greeting =
        tr("In this shell, etcdctl and raftariumctl connect to %1. Try: raftariumctl member list -w table")
            .arg(m_member);
    if (terminal && gui::openTerminal(*terminal, variables, greeting)) return;
    session()->actions()->copy(m_setup);
    session()->actions()->say(Platform::shellAdvice(), {}, false);
}

}  // namespace raftarium::gui
