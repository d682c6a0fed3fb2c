// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/watches/watch_view.h"

#include "cluster/common/base/clock.h"
#include "cluster/observe/storage/storage_names.h"
#include "cluster/observe/storage/watch_model.h"
#include "gui/session/models/app_watch_id.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/time_text.h"

#include <algorithm>
#include <array>
#include <map>

namespace raftarium::gui {

using observe::NodeId;
using observe::TimeNs;
using observe::WatcherGroup;

namespace {

constexpr std::size_t kRecordedMax = 200;
constexpr qint64 kSeekEachMs = 1000;
constexpr TimeNs kLongestNs = 1800 * base::kSecond;
constexpr TimeNs kToldWithinNs = 3 * base::kSecond;  // members report a commit within this time

int poolOf(WatcherGroup group) { return group == WatcherGroup::victim ? 2 : group == WatcherGroup::unsynced ? 1 : 0; }

QString streamName(std::uint64_t id) { return QStringLiteral("s%1").arg(id); }

// The name in the Watch view, or the stream's name for an internal watch, which that view leaves out.
QString watcherTitle(const observe::NodeState& node, std::uint64_t stream, std::int64_t id) {
    const observe::WatcherName* name = node.storage.watch->findName(stream, id);
    return name ? QString::fromStdString(observe::watcherName(name->number)) : streamName(stream);
}

QString watchClientTitle(const observe::NodeState& node, std::uint64_t stream) {
    const auto& names = *node.storage.watch->names;
    const auto name = std::ranges::lower_bound(names, stream, {}, &observe::WatcherName::stream);
    if (name == names.end() || name->stream != stream) return WatchView::tr("a client");
    return WatchView::tr("client %1").arg(QString::fromStdString(observe::watchClientName(name->client)));
}

}  // namespace

WatchView::WatchView(QObject* parent) : PlayheadFollower(parent) {
    connect(&m_own, &WatchModel::stateChanged, this, &WatchView::refreshNow);
    // A person who makes a watch sees the pools of the member that serves it.
    connect(&m_own, &WatchModel::created, this, [this](std::uint64_t member) {
        if (session()) session()->roster()->select(session()->roster()->nameOf(member));
    });
}

void WatchView::opened(Session* session) {
    m_own.setApi(session ? session->api() : nullptr);
    m_own.setQueue(session ? &session->actions()->queue() : nullptr);
    const QString cluster = session ? session->clusterName() : QString();
    if (cluster == m_cluster) return;
    m_cluster = cluster;
    m_own.clear();
    m_readAt.invalidate();
}

WatchModel* WatchView::events() {
    return showsNow() && (m_own.active() || m_own.rowCount() > 0) ? &m_own : &m_recorded;
}

// The selected member; without one the one with most watches, or the leader.
NodeId WatchView::chooseMember() const {
    const observe::ClusterState& view = session()->view();
    if (const NodeId selected = session()->roster()->selectedId(); selected != 0) return selected;
    NodeId best = view.leader;
    std::size_t most = 0;
    for (const auto& [id, node] : view.nodes) {
        if (node.watchers.size() <= most) continue;
        most = node.watchers.size();
        best = id;
    }
    return best;
}

void WatchView::refresh() {
    const observe::ClusterState& view = session()->view();
    const Roster& roster = *session()->roster();
    m_node = chooseMember();
    m_member = roster.nameOf(m_node);
    m_hidden = !m_member.isEmpty() && !providesFacet(roster, view, m_node, observe::Facet::internals);
    std::vector<WatchMemberRow> members;
    for (const Roster::Node& node : roster.nodes()) {
        const observe::NodeState* state = view.node(node.id);
        const bool tells = providesFacet(roster, view, node.id, observe::Facet::internals);
        members.push_back({node.name, !tells ? -1 : state ? static_cast<int>(state->watchers.size()) : 0});
    }
    m_members.show(std::move(members));
    readTimes();
    if (showsNow()) learnTimes();
    static const observe::NodeState kNone;
    const observe::NodeState* node = view.node(m_node);
    fillPools(node ? *node : kNone);
    std::vector<WatchStreamRow> streams = streamRows(node ? *node : kNone);
    fillRecorded(node ? *node : kNone);
    fillDots(streams);
    m_streams.show(std::move(streams));
    emit dotsChanged();
    std::string newest = m_times.changes.empty() ? std::string() : m_times.changes.back().key;
    if (newest.empty() && m_suggestion.isEmpty()) newest = observe::newestKey(session()->history(), m_timesNs);
    const std::size_t slash = newest.find('/');
    if (!newest.empty()) m_suggestion = textOfBytes(slash == std::string::npos ? newest : newest.substr(0, slash + 1));
    emit changed();
}

// A busy minute takes some milliseconds to go through. They are at most a twentieth of the time, but after a jump.
void WatchView::readTimes() {
    const TimeNs at = session()->player()->atNs();
    const bool goesOn = m_node == m_timesOf && at >= m_timesNs && at - m_timesNs < base::kSecond;
    if (goesOn && m_readAt.isValid() && m_readAt.nsecsElapsed() < 20 * m_readTookNs) return;
    m_readAt.start();
    m_times = observe::watchTimes(session()->history(), m_node, at - kWindowNs, at);
    m_readTookNs = m_readAt.nsecsElapsed();
    m_timesOf = m_node;
    m_timesNs = at;
}

// A client that did not read for minutes gets events that are older than the plot.
void WatchView::learnTimes() {
    m_own.learn(m_times);
    const TimeNs told = m_timesNs - kToldWithinNs;
    if (!m_own.wonders(told) || (m_soughtAt.isValid() && m_soughtAt.elapsed() < kSeekEachMs)) return;
    m_soughtAt.start();
    m_own.learn(observe::watchTimes(session()->history(), m_node, m_timesNs - kLongestNs, m_timesNs), told);
}

void WatchView::fillPools(const observe::NodeState& node) {
    std::array<std::vector<const observe::Watcher*>, 3> pools;
    for (const auto& [id, watcher] : node.watchers)
        pools[static_cast<std::size_t>(poolOf(watcher.group))].push_back(&watcher);
    std::vector<WatcherRow> rows;
    for (int pool = 0; pool < 3; ++pool) {
        auto& members = pools[static_cast<std::size_t>(pool)];
        const int count = static_cast<int>(members.size());
        // Of many the three that are furthest behind; those by which the app keeps its own lists come last.
        if (count > kShownPerPool) {
            std::stable_sort(members.begin(), members.end(), [](const auto* a, const auto* b) {
                return std::pair(isInternalWatch(a->id), a->nextRevision) <
                       std::pair(isInternalWatch(b->id), b->nextRevision);
            });
            members.resize(3);
        }
        m_pools[static_cast<std::size_t>(pool)] = {count, count - static_cast<int>(members.size())};
        int place = 0;
        for (const observe::Watcher* watcher : members) {
            WatcherRow row;
            row.id = {watcher->stream, watcher->id};
            row.stream = watcherTitle(node, watcher->stream, watcher->id);
            row.range = rangeText(watcher->key, watcher->rangeEnd);
            row.pool = pool;
            row.place = place++;
            row.own = m_own.find(watcher->id) != nullptr;
            if (pool != 0) {
                const std::int64_t got = std::clamp<std::int64_t>(watcher->nextRevision - 1, 0, node.revision);
                row.note = tr("%1 of %2").arg(got).arg(node.revision);
                row.share = static_cast<double>(got) / static_cast<double>(std::max<std::int64_t>(1, node.revision));
            }
            rows.push_back(std::move(row));
        }
    }
    std::sort(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
    m_watchers.show(std::move(rows));
}

std::vector<WatchStreamRow> WatchView::streamRows(const observe::NodeState& node) {
    std::map<std::uint64_t, Stream> streams;
    for (const auto& [id, watcher] : node.watchers) {
        Stream& stream = streams[watcher.stream];
        stream.id = watcher.stream;
        ++stream.watches;
        stream.behind += watcher.group == WatcherGroup::synced ? 0 : 1;
        stream.full = stream.full || watcher.group == WatcherGroup::victim;
        stream.app = stream.app || isAppWatch(watcher.id);
        stream.internal = stream.internal && isInternalWatch(watcher.id);
        const WatchModel::Own* own = m_own.find(watcher.id);
        if (own == nullptr) continue;
        stream.ownWatch = own->id;
        for (const observe::Delivery& delivery : m_times.deliveries)
            if (delivery.watcher == own->id && delivery.lastRevision > own->lastRevision) ++stream.waiting;
    }
    m_rows.clear();
    std::vector<WatchStreamRow> rows;
    QStringList slow, paused;
    int waiting = 0;
    std::vector<Stream> sorted;
    for (const auto& [id, stream] : streams) sorted.push_back(stream);
    std::stable_partition(sorted.begin(), sorted.end(), [](const Stream& stream) { return !stream.internal; });
    for (const Stream& stream : sorted) {
        const std::uint64_t id = stream.id;
        const WatchModel::Own* own = m_own.find(stream.ownWatch);
        m_rows.push_back(stream);
        rows.push_back({streamName(id),
                        own          ? tr("you")
                        : stream.app ? tr("Raftarium")
                                     : watchClientTitle(node, id),
                        stream.watches, own && showsNow() ? stream.waiting : -1, stream.full,
                        own ? QString::number(own->id) : QString(), own && own->slow});
        if (stream.full) {
            slow << streamName(id);
            waiting += stream.behind;
        } else if (own && own->slow) {
            paused << streamName(id);
        }
    }
    m_verdict = QString();
    const QString comma = QStringLiteral(", ");
    if (!slow.isEmpty())
        m_verdict =
            tr("%1 is reading too slowly, so %n watches are blocked. The store and all other streams are unaffected.",
               "", waiting)
                .arg(slow.join(comma));
    else if (!paused.isEmpty())
        m_verdict = tr("%1 is not reading its responses, so they fill the network buffers and then a queue on %3 that "
                       "holds up to %2 responses.")
                        .arg(paused.join(comma))
                        .arg(kQueuedMax)
                        .arg(m_member);
    return rows;
}

bool WatchView::counts() const {
    const auto& rows = m_streams.rows();
    return std::any_of(rows.begin(), rows.end(), [](const auto& row) { return row.waiting >= 0 || row.full; });
}
bool WatchView::anyOwn() const {
    const auto& rows = m_streams.rows();
    return std::any_of(rows.begin(), rows.end(), [](const auto& row) { return !row.watch.isEmpty(); });
}
bool WatchView::anyFull() const {
    const auto& rows = m_streams.rows();
    return std::any_of(rows.begin(), rows.end(), [](const auto& row) { return row.full; });
}
QString WatchView::medians() const {
    QStringList texts;
    for (const WatchStreamRow& row : m_streams.rows())
        if (!row.median.isEmpty()) texts << tr("%1: %2").arg(row.name, row.median);
    return texts.join(QStringLiteral("; "));
}
bool WatchView::untilQueue() const {
    const auto& rows = m_streams.rows();
    return std::any_of(rows.begin(), rows.end(), [](const auto& row) {
        return !row.median.isEmpty() && (row.watch.isEmpty() || row.waiting < 0);
    });
}

void WatchView::fillRecorded(const observe::NodeState& node) {
    std::deque<WatchModel::Row> rows;
    for (auto delivery = m_times.deliveries.rbegin();
         delivery != m_times.deliveries.rend() && rows.size() < kRecordedMax; ++delivery) {
        const auto watcher = node.watchers.find({delivery->stream, delivery->watcher});
        const auto end = std::upper_bound(
            m_times.changes.begin(), m_times.changes.end(), delivery->lastRevision,
            [](std::int64_t revision, const observe::StoredChange& one) { return revision < one.revision.main; });
        for (auto change = end; change != m_times.changes.begin() && rows.size() < kRecordedMax;) {
            --change;
            if (change->revision.main < delivery->firstRevision) break;
            if (watcher != node.watchers.end() && !observe::isWatched(watcher->second, change->key)) continue;
            WatchModel::Row row;
            row.watch = delivery->watcher;
            if (watcher != node.watchers.end())
                row.heard = watcherTitle(node, delivery->stream, delivery->watcher) + QLatin1Char(' ') +
                            rangeText(watcher->second.key, watcher->second.rangeEnd);
            row.event.deleted = change->deleted;
            row.event.kv.key = change->key;
            row.event.kv.value = change->value;
            row.event.kv.modRevision = change->revision.main;
            row.event.kv.version = change->version;
            row.receivedNs = delivery->atNs;
            row.committedNs = change->committedNs;
            rows.push_back(std::move(row));
        }
    }
    m_recorded.show(std::move(rows));
}

void WatchView::fillDots(std::vector<WatchStreamRow>& rows) {
    m_dots.clear();
    const TimeNs from = session()->player()->atNs() - kWindowNs;
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const int row = static_cast<int>(i);
        std::vector<TimeNs> times;
        const auto add = [&](TimeNs committed, TimeNs arrived, bool atClient) {
            if (committed <= 0 || arrived < committed || arrived < from) return;
            m_dots.push_back({row, arrived - committed, atClient});
            times.push_back(arrived - committed);
        };
        if (showsNow() && m_rows[i].ownWatch != 0) {
            for (const WatchModel::Row& event : m_own.rows())
                if (event.watch == m_rows[i].ownWatch && !event.old) add(event.committedNs, event.receivedNs, true);
        } else {
            for (const observe::Delivery& delivery : m_times.deliveries) {
                if (delivery.stream != m_rows[i].id) continue;
                const observe::StoredChange* change = m_times.find(delivery.lastRevision);
                if (change != nullptr) add(change->committedNs, delivery.atNs, false);
            }
        }
        if (times.empty()) continue;
        const auto middle = times.begin() + static_cast<std::ptrdiff_t>(times.size() / 2);
        std::nth_element(times.begin(), middle, times.end());
        rows[i].median = durationText(*middle);
        rows[i].medianNs = static_cast<double>(*middle);
    }
}

void WatchView::select(int row) {
    const std::deque<WatchModel::Row>& rows = events()->rows();
    if (row < 0 || static_cast<std::size_t>(row) >= rows.size()) return;
    const WatchModel::Row& chosen = rows[static_cast<std::size_t>(row)];
    const std::int64_t revision = chosen.event.kv.modRevision;
    const observe::StoredChange* change = m_times.find(revision, &chosen.event.kv.key);
    const observe::RevisionRef place = change ? change->revision : observe::RevisionRef{revision, 0};
    for (const observe::Delivery& delivery : m_times.deliveries) {
        if (delivery.watcher != chosen.watch || revision < delivery.firstRevision || revision > delivery.lastRevision)
            continue;
        session()->selection()->select(observe::WatchEventRef{m_node, delivery.stream, delivery.watcher, place});
        return;
    }
    session()->selection()->select(place);
}

}  // namespace raftarium::gui
