// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/disk_moment.h"

#include "cluster/common/telemetry/operation_text.h"
#include "gui/session/models/text/time_text.h"
#include "gui/session/widgets/with_names.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr int kKillSignal = 9;

}  // namespace

void DiskMoment::setLog(WalModel* log) {
    if (log == m_log) return;
    if (m_log) m_log->disconnect(this);
    m_log = log;
    if (log) {
        connect(log, &WalModel::sessionChanged, this, &DiskMoment::followLog);
        connect(log, &WalModel::activeChanged, this, &DiskMoment::followLog);
        for (const auto signal : {&WalModel::sourceChanged, &WalModel::stateChanged})
            connect(log, signal, this, &DiskMoment::followLog);
    }
    emit logChanged();
    followLog();
}

void DiskMoment::followLog() {
    setActive(m_log && m_log->active());
    setSession(m_log ? m_log->session() : nullptr);
    refreshNow();
}

void DiskMoment::refresh() {
    const auto* node =
        m_log && m_log->live() ? session()->view().node(session()->roster()->idOf(m_log->member())) : nullptr;
    Shown shown = node ? momentOf(*node) : Shown();
    if (shown == m_shown) return;
    m_shown = std::move(shown);
    emit changed();
}

DiskMoment::Shown DiskMoment::momentOf(const observe::NodeState& node) const {
    Shown shown;
    const Player& player = *session()->player();
    shown.ended = node.process == observe::ProcessState::stopped;
    shown.any = node.lastSyncNs > 0 && (shown.ended || player.past());
    if (!shown.any) return shown;
    shown.segment = node.lastSync.segment;
    shown.offset = node.lastSync.offset;
    const QString time = timeText(node.lastSyncNs - player.beginNs(), 3);
    if (!shown.ended)
        shown.text = tr("on disk at %1").arg(player.clockText());
    else if (node.exitSignal == kKillSignal)
        shown.text = tr("on disk when killed (last fsync: %1)").arg(time);
    else
        shown.text = tr("on disk at exit (last fsync: %1)").arg(time);
    if (shown.ended) addMemory(node, shown);
    return shown;
}

void DiskMoment::addMemory(const observe::NodeState& node, Shown& shown) const {
    const observe::LogView& log = node.log;
    const std::uint64_t committed = session()->view().commitIndex;
    for (std::uint64_t index = log.durableIndex + 1; index <= log.lastIndex; ++index) {
        if (shown.memory.size() == static_cast<qsizetype>(kListedMax)) {
            shown.memory << tr("and everything up to entry %1").arg(log.lastIndex);
            break;
        }
        const observe::LogEntry* entry = log.find(index);
        const QString text = entry
                                 ? withNames(QString::fromStdString(summaryOf(*entry->operation)), *session()->roster())
                                 : tr("contents not reported");
        shown.memory << (index <= committed
                             ? tr("entry %1 (%2): in memory only on this node, but stored on other nodes")
                             : tr("entry %1 (%2): in memory only"))
                            .arg(QString::number(index), text);
    }
    // The commit index is written with the next entries. A member that starts again learns it from the leader.
    if (log.commitIndex <= m_log->log().overview().hardState().index) return;
    shown.commit = log.commitIndex;
    shown.memory << tr("commit index %1: in memory only; the leader will resend it").arg(log.commitIndex);
}

}  // namespace raftarium::gui
