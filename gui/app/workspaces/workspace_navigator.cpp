// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/workspaces/workspace_navigator.h"

#include <utility>

namespace raftarium::gui {
namespace {

const QString kClusterWorkspace = QStringLiteral("cluster");
const QString kKeysWorkspace = QStringLiteral("keys");
const QString kWalWorkspace = QStringLiteral("wal");

}  // namespace

QStringList WorkspaceNavigator::names() { return {kClusterWorkspace, kKeysWorkspace, kWalWorkspace}; }

void WorkspaceNavigator::followSession() {
    if (session()) {
        m_phase = session()->phase();
        connect(session(), &Session::phaseChanged, this, &WorkspaceNavigator::checkPhase);
        connect(session()->offline(), &OfflineSource::pathsChanged, this, &WorkspaceNavigator::showOpenedFiles);
        connect(session()->offline(), &OfflineSource::stateChanged, this, &WorkspaceNavigator::showDeadMember);
        connect(session()->selection(), &Selection::workspaceRequested, this,
                [this](const QString& name) { jump(name, position()); });
        connect(session()->selection(), &Selection::tabAsked, this, [this](const QString& tab) {
            m_isDefault = false;
            if (m_current != kClusterWorkspace) jump(names().contains(tab) ? tab : kClusterWorkspace, position());
        });
        showOpenedFiles();
    }
}

void WorkspaceNavigator::setLocked(bool locked) {
    if (locked == m_locked) return;
    if (locked) show(kClusterWorkspace);
    m_locked = locked;
    emit lockedChanged();
}

void WorkspaceNavigator::show(const QString& name) {
    if (m_locked || !names().contains(name)) return;
    m_history.clear();
    switchTo(name);
}

WorkspaceNavigator::Position WorkspaceNavigator::position() const {
    return {m_current, session()->selection()->subject(), session()->roster()->marked()};
}

void WorkspaceNavigator::jump(const QString& name, Position from) {
    m_isDefault = false;
    if (m_locked || name == m_current || !names().contains(name)) return;
    m_history.push_back(std::move(from));
    switchTo(name);
}

void WorkspaceNavigator::switchTo(const QString& name) {
    // Keys and WAL show one member of a post-mortem at a time.
    OfflineSource* offline = session() ? session()->offline() : nullptr;
    if (name != kClusterWorkspace && offline && offline->postMortem() && offline->path().isEmpty())
        offline->select(offline->paths().front());
    if (name != m_current) m_isDefault = false;
    m_current = name;
    emit changed();
}

void WorkspaceNavigator::followLink(int link) {
    if (!session() || m_locked) return;
    // Files on disk have no Log tab, so the WAL workspace shows their entries.
    const bool inWal = link == CrossLinks::Record || (link == CrossLinks::Entry && m_phase == Session::Offline);
    const QString target = inWal ? kWalWorkspace : link == CrossLinks::Revision ? kKeysWorkspace : kClusterWorkspace;
    if (target == m_current) return;
    Position from = position();
    if (!session()->links()->select(link)) return;
    jump(target, std::move(from));
    if (target == kClusterWorkspace) session()->links()->openTab(link);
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
    if (offline->postMortem()) return show(kClusterWorkspace);
    const bool wal = !offline->walFolder().isEmpty() && (m_current == kWalWorkspace || !offline->hasDatabase());
    show(wal ? kWalWorkspace : kKeysWorkspace);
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
    if (isDead) show(kClusterWorkspace);
}

// Only the Cluster workspace explains why something could not be opened.
void WorkspaceNavigator::checkPhase() {
    const Session::Phase previous = std::exchange(m_phase, session()->phase());
    if (previous == m_phase) return;
    show(previous == Session::Offline || m_phase == Session::Failed ? kClusterWorkspace : m_current);
}

}  // namespace raftarium::gui
