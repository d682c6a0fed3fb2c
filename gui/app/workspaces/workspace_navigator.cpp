// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/workspaces/workspace_navigator.h"

#include <utility>

namespace raftarium::gui {
namespace {

WorkspaceNavigator::Workspace workspaceNamed(const QString& name) {
    return static_cast<WorkspaceNavigator::Workspace>(
        std::max<qsizetype>(0, WorkspaceNavigator::names().indexOf(name)));
}

}  // namespace

QStringList WorkspaceNavigator::names() {
    return {QStringLiteral("cluster"), QStringLiteral("keys"), QStringLiteral("wal")};
}

void WorkspaceNavigator::setName(const QString& name) {
    if (names().contains(name)) show(workspaceNamed(name));
}

void WorkspaceNavigator::followSession() {
    if (session()) {
        checkPhase();
        connect(session(), &Session::phaseChanged, this, &WorkspaceNavigator::checkPhase);
        connect(session()->offline(), &OfflineSource::pathsChanged, this, &WorkspaceNavigator::showOpenedFiles);
        connect(session()->offline(), &OfflineSource::stateChanged, this, &WorkspaceNavigator::showDeadMember);
        connect(session()->selection(), &Selection::workspaceRequested, this,
                [this](const QString& name) { jump(workspaceNamed(name), position()); });
        connect(session()->selection(), &Selection::tabAsked, this, [this](const QString& tab) {
            m_isDefault = false;
            if (m_current != Stage) jump(workspaceNamed(tab), position());
        });
        showOpenedFiles();
    }
}

void WorkspaceNavigator::setLocked(bool locked) {
    if (locked == m_locked) return;
    if (locked) show(Stage);
    m_locked = locked;
    emit lockedChanged();
}

void WorkspaceNavigator::show(Workspace workspace) {
    m_history.clear();
    switchTo(m_locked || workspace == PostMortem ? Stage : workspace);
}

WorkspaceNavigator::Position WorkspaceNavigator::position() const {
    return {m_current, session()->selection()->subject(), session()->roster()->marked()};
}

void WorkspaceNavigator::jump(Workspace workspace, Position from) {
    m_isDefault = false;
    if (m_locked || workspace == m_current) return;
    m_history.push_back(std::move(from));
    switchTo(workspace);
}

void WorkspaceNavigator::switchTo(Workspace workspace) {
    // Keys and WAL show one member of a post-mortem at a time.
    OfflineSource* offline = session() ? session()->offline() : nullptr;
    if (workspace != Stage && offline && offline->postMortem() && offline->path().isEmpty())
        offline->select(offline->paths().front());
    if (workspace != m_current) m_isDefault = false;
    m_current = workspace;
    emit changed();
}

void WorkspaceNavigator::followLink(int link) {
    if (!session() || m_locked) return;
    // Files on disk have no Log tab, so the WAL workspace shows their entries.
    const bool inWal = link == CrossLinks::Record || (link == CrossLinks::Entry && m_phase == Session::Offline);
    const Workspace target = inWal ? Wal : link == CrossLinks::Revision ? Keys : Stage;
    if (target == m_current) return;
    Position from = position();
    if (!session()->links()->select(link)) return;
    jump(target, std::move(from));
    if (target == Stage) session()->links()->openTab(link);
}

void WorkspaceNavigator::goBack() {
    if (m_history.empty() || !session()) return;
    const Position previous = m_history.back();
    m_history.pop_back();
    if (!previous.node.isEmpty()) session()->roster()->select(previous.node);
    session()->selection()->select(previous.selection);
    switchTo(previous.workspace);
}

void WorkspaceNavigator::showOpenedFiles() {
    const OfflineSource* offline = session()->offline();
    if (offline->paths().isEmpty()) return;
    if (offline->postMortem()) return show(Stage);
    const bool wal = !offline->walFolder().isEmpty() && (m_current == Wal || !offline->hasDatabase());
    show(wal ? Wal : Keys);
    m_isDefault = true;
}

// Whoever opens a damaged member needs the diagnosis first. The damage is known only once the files have been read.
void WorkspaceNavigator::showDeadMember() {
    const OfflineSource* offline = session()->offline();
    if (!m_isDefault || offline->postMortem() || offline->kind() != OfflineSource::DataDirectory) return;
    // The post-mortem advises against restarting a member without a database, even if its WAL is complete.
    const bool lostDatabase = !offline->hasDatabase() && !offline->info().inUse;
    const bool isDead = offline->state() == OfflineSource::Loaded
                            ? offline->info().needsRecovery || lostDatabase
                            : offline->state() == OfflineSource::Failed && !offline->walFolder().isEmpty();
    if (isDead) show(Stage);
}

// Only the Cluster workspace explains why something could not be opened.
void WorkspaceNavigator::checkPhase() {
    const Session::Phase previous = std::exchange(m_phase, session()->phase());
    if (previous == m_phase) return;
    show(previous == Session::Offline || m_phase == Session::Failed ? Stage : m_current);
}

}  // namespace raftarium::gui
