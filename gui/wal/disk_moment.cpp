// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/wal/disk_moment.h"

#include "cluster/telemetry/operation_text.h"
#include "gui/models/text/time_text.h"
#include "gui/widgets/with_names.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr qint64 kMomentMs = 100;  // what changes faster cannot be read
constexpr int kKillSignal = 9;

}  // namespace

void DiskMoment::setLog(WalModel* log) {
    if (log == m_log) return;
    if (m_log) m_log->disconnect(this);
    m_log = log;
    if (log) {
        connect(log, &WalModel::sessionChanged, this, &DiskMoment::join);
        connect(log, &WalModel::sourceChanged, this, &DiskMoment::refresh);
        connect(log, &WalModel::stateChanged, this, &DiskMoment::refresh);
        connect(log, &WalModel::activeChanged, this, &DiskMoment::refresh);
    }
    emit logChanged();
    join();
}

void DiskMoment::join() {
    if (m_session) m_session->disconnect(this);
    m_session = m_log ? m_log->session() : nullptr;
    if (m_session) connect(m_session, &Session::frameAdvanced, this, &DiskMoment::frame);
    refresh();
}

void DiskMoment::frame() {
    if (!m_log || !m_log->active() || m_seen == m_session->viewCount()) return;
    if (m_shownAt.isValid() && m_shownAt.elapsed() < kMomentMs && !m_session->player()->past()) return;
    refresh();
}

void DiskMoment::refresh() {
    Shown shown;
    if (m_session && m_log && m_log->active() && !m_log->member().isEmpty()) {
        m_seen = m_session->viewCount();
        m_shownAt.start();
        if (const auto* node = m_session->view().node(m_session->roster()->idOf(m_log->member())))
            shown = momentOf(*node);
    }
    if (shown == m_shown) return;
    m_shown = std::move(shown);
    emit changed();
}

DiskMoment::Shown DiskMoment::momentOf(const observe::NodeState& node) const {
    Shown shown;
    const Player& player = *m_session->player();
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
    const std::uint64_t committed = m_session->view().commitIndex;
    for (std::uint64_t index = log.durableIndex + 1; index <= log.lastIndex; ++index) {
        if (shown.memory.size() == static_cast<qsizetype>(kListedMax)) {
            shown.memory << tr("and everything up to entry %1").arg(log.lastIndex);
            break;
        }
        const observe::LogEntry* entry = log.find(index);
        const QString text = entry
                                 ? withNames(QString::fromStdString(summaryOf(*entry->operation)), *m_session->roster())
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
