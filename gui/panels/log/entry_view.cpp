// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/log/entry_view.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/causes/why.h"
#include "cluster/observe/entry_fate.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/say.h"
#include "gui/session/widgets/with_names.h"

#include <algorithm>
#include <vector>

namespace raftarium::gui {

namespace {

constexpr qint64 kAnswerMs = 300;  // the question why is not asked more often

// While a change of members is under way, the old voters and the new ones each need a majority.
QString progressText(const telemetry::Configuration& configuration, const std::vector<observe::NodeId>& onDisk,
                     bool committed) {
    const auto held = [&onDisk](const std::vector<observe::NodeId>& voters) {
        return QString::number(std::count_if(voters.begin(), voters.end(), [&onDisk](observe::NodeId voter) {
            return std::find(onDisk.begin(), onDisk.end(), voter) != onDisk.end();
        }));
    };
    const auto& voters = configuration.voters;
    const auto& old = configuration.votersOutgoing;
    const QString has = held(voters), all = QString::number(voters.size());
    if (committed) return EntryView::tr("committed and stored on disk by %1 of %2 voters").arg(has, all);
    const QString needs = QString::number(voters.size() / 2 + 1);
    if (old.empty()) return EntryView::tr("on the disks of %1 of %2 voters (quorum: %3)").arg(has, all, needs);
    return EntryView::tr("on the disks of %1 of %2 new voters (quorum: %3) and %4 of %5 old voters (quorum: %6)")
        .arg(has, all, needs, held(old), QString::number(old.size()), QString::number(old.size() / 2 + 1));
}

}  // namespace

void EntryView::followSession() {
    if (session()) {
        connect(session(), &Session::frameAdvanced, this, &EntryView::frame);
        connect(session()->links(), &CrossLinks::changed, this, &EntryView::follow);
    }
    follow();
}

void EntryView::followActive() { follow(); }

void EntryView::follow() {
    if (!session() || !active()) return;
    const auto entry = session()->links()->entry();
    if (entry == m_entry) return refresh();
    m_entry = entry;
    m_shown = {};
    refresh();
    emit changed();
}

void EntryView::frame() {
    if (!m_entry || !active() || m_seen == session()->viewCount()) return;
    if (!session()->player()->past() && m_shownAt.isValid() && m_shownAt.elapsed() < kAnswerMs) return;
    refresh();
}

void EntryView::refresh() {
    if (!m_entry) return;
    m_seen = session()->viewCount();
    m_shownAt.start();
    Shown shown = shownAt(session()->view());
    if (shown == m_shown) return;
    m_shown = std::move(shown);
    emit changed();
}

EntryView::Shown EntryView::shownAt(const observe::ClusterState& view) const {
    Shown shown;
    std::vector<observe::NodeId> onDisk;
    bool known = false;
    for (const auto& [id, node] : view.nodes) {
        const observe::LogEntry* entry = node.log.find(m_entry->index);
        if (!entry || (m_entry->term != 0 && entry->term != m_entry->term)) continue;
        known = true;
        shown.text = withNames(QString::fromStdString(summaryOf(*entry->operation)), *session()->roster());
        shown.bytes = entry->bytes;
        shown.committed = shown.committed || entry->index <= node.log.commitIndex;
        if (entry->index <= node.log.durableIndex) onDisk.push_back(id);
    }
    const auto fate = m_entry->term != 0 ? observe::fateOf(view, m_entry->index, m_entry->term) : std::nullopt;
    shown.committed = shown.committed || fate == observe::EntryFate::committed;
    if (fate == observe::EntryFate::superseded || fate == observe::EntryFate::overwritten) {
        shown.progress = say(observe::fateText(*fate));
        return shown;
    }
    if (!known) {
        shown.progress = tr("no node has reported this entry yet");
        return shown;
    }
    const auto unknownDisks = std::ranges::count_if(view.configuration.voters, [&](observe::NodeId voter) {
        return !providesFacet(*session()->roster(), view, voter, observe::Facet::durableIndex);
    });
    if (unknownDisks > 0) {
        const int count = static_cast<int>(unknownDisks);
        shown.progress = shown.committed
                             ? tr("committed; the disks of %n voters cannot be seen", nullptr, count)
                             : tr("not known to be committed; the disks of %n voters cannot be seen", nullptr, count);
        return shown;
    }
    shown.progress = progressText(view.configuration, onDisk, shown.committed);
    if (shown.committed) return shown;
    const observe::Why why = observe::whySubject(session()->history(), *m_entry, session()->player()->atNs());
    if (*why.answer.pattern.source != '\0') shown.why = say(why.answer);
    return shown;
}

}  // namespace raftarium::gui
