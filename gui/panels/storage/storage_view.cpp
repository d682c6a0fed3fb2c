// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/storage/storage_view.h"

#include "cluster/observe/store_events.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/time_text.h"
#include "gui/workspaces/keys/source/key_selection.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr int kAskEachMs = 1000, kAskRemoteEachMs = 5000;
constexpr double kNearlyFull = 0.8;
constexpr double kVisible = 0.05;  // of the quota: a smaller store would not be seen beside it

StoreUsage partsOf(const StorageBar& bar) {
    return {static_cast<double>(bar.newest), static_cast<double>(bar.old), static_cast<double>(bar.other),
            static_cast<double>(bar.free)};
}

bool isFullOfFreePages(const StoreSize& one, std::uint64_t quota) {
    StorageBar bar;
    bar.other = static_cast<std::uint64_t>(one.inUse);
    bar.free = static_cast<std::uint64_t>(std::max<std::int64_t>(0, one.bytes - one.inUse));
    return nextStep(bar, quota, false) == StorageStep::defragment;
}

}  // namespace

StorageView::StorageView(QObject* parent)
    : PlayheadFollower(parent), m_poller([this](StorePoll poll) { take(std::move(poll)); }) {
    m_again.setInterval(kAskEachMs);
    connect(&m_again, &QTimer::timeout, this, [this] {
        if (!m_poll.denied) ask();
    });
    connect(this, &StorageView::activeChanged, this, [this] { opened(session()); });
}

void StorageView::opened(Session*) {
    if (!live()) forget();
    if (live() && active())
        m_again.start();
    else
        m_again.stop();
}

void StorageView::forget() {
    m_poll = {};
    m_bar = {};
    m_progress = -1;
    m_counted = false;
    m_usedBefore = 0;
    m_compactionBrought.clear();
    m_defragmentationBrought.clear();
    listStores();
}

bool StorageView::live() const { return session() && session()->phase() == Session::Live; }

bool StorageView::remote() const { return session() && isRemoteCluster(*session()->roster()); }

QString StorageView::headlineOf(observe::NodeId id) const {
    const auto provides = [&](observe::Facet facet) {
        return providesFacet(*session()->roster(), session()->view(), id, facet);
    };
    const QString revision = QString::number(m_revision);
    if (!m_poll.foreign && !provides(observe::Facet::appliedIndex)) return tr("%1’s revision is unknown").arg(m_member);
    if (unreachable()) return tr("%1 was last seen at revision %2").arg(m_member, revision);
    if (m_poll.foreign || !provides(observe::Facet::internals))
        return tr("%1 is at revision %2").arg(m_member, revision);
    if (m_compactRevision == 0) return tr("%1 is at revision %2 and has never been compacted").arg(m_member, revision);
    return tr("%1 is at revision %2, compacted up to %3").arg(m_member, revision, QString::number(m_compactRevision));
}

void StorageView::ask() {
    if (!live() || m_member.isEmpty() || m_poller.asking()) return;
    m_again.setInterval(remote() ? kAskRemoteEachMs : kAskEachMs);
    m_poller.ask(m_member, endpointsToPoll(*session()->roster(), session()->history().live()));
}

void StorageView::refresh() {
    const observe::ClusterState& view = session()->view();
    const Roster& roster = *session()->roster();
    const observe::NodeId chosen = roster.selectedId() != 0 ? roster.selectedId() : view.leader;
    QString member = roster.nameOf(chosen);
    if (member.isEmpty() && !roster.endpoints().empty()) member = roster.endpoints().front().name;
    if (member != m_member) {
        m_member = member;
        forget();
    }
    std::vector<AlarmRow> alarms;
    const observe::NodeState* node = view.node(chosen);
    if (m_poll.foreign) {
        m_revision = node && node->has(observe::Facet::appliedIndex) ? node->revision : m_poll.figures.revision;
        for (const client::AlarmInfo& alarm : m_poll.alarms)
            alarms.push_back(
                alarmRow({alarm.member, alarm.type == 1 ? observe::AlarmType::noSpace : observe::AlarmType::corrupt}));
    } else if (node) {
        m_revision = node->revision;
        m_compactRevision = node->compactRevision;
        for (const observe::Alarm& alarm : node->alarms) alarms.push_back(alarmRow(alarm));
    }
    m_alarms.show(std::move(alarms));
    m_headline = headlineOf(chosen);
    listStores();
    if (!m_poller.asking() && m_poll.member != m_member) ask();
    emit changed();
}

AlarmRow StorageView::alarmRow(const observe::Alarm& alarm) const {
    const Player& player = *session()->player();
    const observe::TimeNs since = observe::alarmSince(session()->history(), alarm, player.atNs());
    const QString raiser = session()->roster()->nameOf(alarm.member);
    const QString sinceText = timeText(since - player.beginNs(), 1);
    const bool space = alarm.type == observe::AlarmType::noSpace;
    return {space ? QStringLiteral("NOSPACE") : QStringLiteral("CORRUPT"),
            raiser.isEmpty() ? (since == 0 ? QString() : tr("since %1").arg(sinceText))
            : since == 0     ? tr("raised by %1").arg(raiser)
                             : tr("since %1, raised by %2").arg(sinceText, raiser),
            space ? tr("Writes are rejected. Reads, deletes and compactions still work.")
                  : tr("Writes are rejected, because the nodes’ data differs.")};
}

// While the node is still counting, the previous count stays on screen with its revision, unless a compaction has made
// it wrong.
void StorageView::trackCount(StorePoll& poll) {
    client::StorageFigures& figures = poll.figures;
    if (!poll.whole || !figures.parts.empty() || figures.examinedKeys >= figures.keys) {
        m_progress = -1;
        m_counted = poll.whole;
        return;
    }
    m_progress = static_cast<double>(figures.examinedKeys) / static_cast<double>(figures.keys);
    m_counted = m_counted && figures.compactRevision == m_poll.figures.compactRevision;
    if (!m_counted) return;
    figures.parts = m_poll.figures.parts;
    figures.revision = m_poll.figures.revision;
    figures.keys = m_poll.figures.keys;
    figures.examinedKeys = m_poll.figures.examinedKeys;
}

void StorageView::take(StorePoll poll) {
    if (poll.member != m_member) {
        ask();
        return;
    }
    trackCount(poll);
    // Only the first count runs at full speed. A recount advances once a second, which spares a busy node.
    if (m_progress >= 0 && !m_counted && active()) ask();
    const StorageBar bar = barOf(poll.figures);
    const bool comparable = known() && !m_poll.silent && !poll.silent && poll.figures.size > 0;
    if (comparable && poll.figures.compactRevision > m_poll.figures.compactRevision) {
        m_usedBefore = m_bar.used();
        m_defragmentationBrought.clear();
    }
    // The backend's pages become free with its next commit, some time after the compaction.
    if (comparable && m_usedBefore > bar.used())
        m_compactionBrought = tr("in use: %1 → %2").arg(preciseSizeText(m_usedBefore), preciseSizeText(bar.used()));
    if (comparable && poll.figures.size < m_poll.figures.size)
        m_defragmentationBrought =
            tr("size: %1 → %2").arg(preciseSizeText(m_poll.figures.size), preciseSizeText(poll.figures.size));
    m_poll = std::move(poll);
    m_bar = bar;
    listStores();
    if (m_poll.foreign || m_poll.unreachable)
        refreshNow();
    else
        emit changed();
}

StoreUsage StorageView::bar() const { return partsOf(m_bar); }
StoreUsage StorageView::afterCompaction() const { return !m_counted ? StoreUsage() : partsOf(compacted(m_bar)); }
StoreUsage StorageView::afterDefragmentation() const { return partsOf(defragmented(compacted(m_bar))); }

// After a step that made room the scale stays, so that the room is seen.
bool StorageView::toQuota() const {
    const auto largest = static_cast<double>(std::max(m_bar.size(), m_usedBefore));
    return quota() > 0 && (m_alarms.count() > 0 || largest >= kVisible * quota());
}

double StorageView::scale() const {
    return std::max({toQuota() ? quota() : 0.0, static_cast<double>(m_bar.size()), 1.0});
}

bool StorageView::nearlyFull() const {
    return quota() > 0 && static_cast<double>(m_poll.figures.size) >= kNearlyFull * quota();
}

void StorageView::listStores() {
    std::vector<StoreSizeRow> members;
    for (const StoreSize& size : m_poll.sizes)
        members.push_back({size.member, static_cast<double>(size.bytes), static_cast<double>(size.bytes - size.inUse),
                           size.bytes > 0, isFullOfFreePages(size, m_poll.figures.quota)});
    // The sizes are those of the present, but the nodes that can be defragmented are those of the shown moment.
    if (session() && session()->actions()->rewindsFirst()) {
        const std::vector<StoreSizeRow> present = std::exchange(members, {});
        for (const Roster::Node& shown : session()->roster()->nodes()) {
            const auto polled = std::ranges::find(present, shown.name, &StoreSizeRow::name);
            StoreSizeRow& row = members.emplace_back(polled == present.end() ? StoreSizeRow{shown.name} : *polled);
            const observe::NodeState* const node = session()->view().node(shown.id);
            row.up = node != nullptr && node->process == observe::ProcessState::running;
        }
    }
    m_members.show(std::move(members));
}

bool StorageView::anyFull() const {
    const auto& rows = m_members.rows();
    return std::any_of(rows.begin(), rows.end(), [](const StoreSizeRow& row) { return row.full; });
}

int StorageView::next() const {
    if (!m_counted) return 0;
    const std::uint64_t quota = m_poll.figures.quota;
    const StorageStep step = nextStep(m_bar, quota, m_alarms.count() > 0);
    // Each member has its own quota: one that is still full would raise the alarm again.
    return static_cast<int>(step == StorageStep::disarm && anyFull() ? StorageStep::defragment : step);
}

bool StorageView::crowded() const {
    if (m_poll.whole && !m_counted) return false;
    return quota() > 0 && static_cast<double>(m_bar.newest + m_bar.other) >= kNearlyFull * quota();
}

double StorageView::newest() const { return session() ? static_cast<double>(session()->targetState().revision) : 0; }

bool StorageView::compactable() const {
    const bool rewinds = session() && session()->actions()->rewindsFirst();
    return newest() > static_cast<double>(rewinds ? m_compactRevision : m_poll.figures.compactRevision);
}

void StorageView::compact(double revision) {
    m_usedBefore = m_bar.used();
    session()->actions()->act(control::Compact{static_cast<std::int64_t>(revision)});
}
void StorageView::defragment(const QString& member) {
    session()->actions()->act(control::Defragment{member.toStdString()});
}
void StorageView::disarm() { session()->actions()->act(control::DisarmAlarms{}); }

void StorageView::openOverview() {
    session()->selection()->openWorkspace(QStringLiteral("keys"));
    emit KeySelection::of(session())->overviewRequested();
}

}  // namespace raftarium::gui
