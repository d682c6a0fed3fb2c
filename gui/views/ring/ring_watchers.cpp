// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/ring_watchers.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/client_watchers.h"
#include "cluster/observe/keys_text.h"
#include "cluster/observe/store_events.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/clients/shown_clients.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <set>
#include <tuple>
#include <variant>

namespace raftarium::gui {

namespace ring_watchers {

constexpr std::size_t kMaxIcons = 3;  // per node; more streams than this share one icon
constexpr std::size_t kMaxWatchersVisited = 20'000;
constexpr std::size_t kMaxEventsVisited = 4000;
constexpr std::size_t kMaxInFlight = 4;
constexpr std::size_t kPreviewBytes = 24;
constexpr int kTravelMs = 900;
constexpr observe::TimeNs kLastEventShownNs = 60'000'000'000;

// Visits the watchers in the order of their streams, until `visit` returns false.
template <typename Visit>
void visitWatchers(const observe::NodeState* node, Visit visit) {
    if (isDown(node) || !node->known) return;
    std::size_t visited = 0;
    for (const auto& [key, watcher] : node->watchers) {
        if (++visited > kMaxWatchersVisited) return;
        if (!telemetry::isInternalWatch(watcher.id) && !visit(watcher)) return;
    }
}

template <typename Visit>
void visitIconWatchers(const ViewInput& input, observe::NodeId id, Visit visit) {
    std::set<const observe::Watcher*> onCards;
    for (const observe::ClientStatus& client : input.state->clients)
        if (client.node == id && !enlargesWatchers(input)) onCards.insert(watcherOf(*input.state, client));
    visitWatchers(input.state->node(id),
                  [&](const observe::Watcher& watcher) { return onCards.contains(&watcher) || visit(watcher); });
}

QString changeText(const observe::KeyChanged& change) {
    const QString key = QString::fromStdString(base::byteTextEnds(change.key.view(), kPreviewBytes));
    if (change.deleted) return QCoreApplication::translate("Ring", "%1 deleted").arg(key);
    const bool redacted = change.value.view().empty() && change.valueSize > 0;
    const std::string value =
        redacted ? std::string(telemetry::kRedactedText) : base::byteTextBegin(change.value.view(), kPreviewBytes);
    return key + QString::fromStdString(" = " + value);
}

// DeliveryScan walks back through the history and fills in the events of the clients.
class DeliveryScan {
public:
    DeliveryScan(const ViewInput& input, std::vector<RingWatchClient>& clients)
        : m_input(input),
          m_clients(clients),
          m_recentNs(input.now - static_cast<observe::TimeNs>(kTravelMs * 1e6 * input.speed)),
          m_recentCounts(clients.size()) {}

    void run() {
        const observe::History& history = *m_input.history;
        const auto kinds = observe::kindSet<observe::WatchDelivered, observe::WatcherMoved, observe::KeyChanged>();
        history.visitBack(m_input.now, kinds, kMaxEventsVisited, [this](const observe::Event& event) {
            if (const auto* delivered = std::get_if<observe::WatchDelivered>(&event.kind))
                addDelivery(event, *delivered);
            else if (const auto* change = std::get_if<observe::KeyChanged>(&event.kind))
                addText(event.node, *change);
            else if (const auto& moved = std::get<observe::WatcherMoved>(event.kind);
                     moved.from == observe::WatcherGroup::none)
                m_created.emplace(event.node, moved.watcher.stream, moved.watcher.id);
            return event.atNs > m_input.now - kLastEventShownNs;
        });
        // If the scan covered only part of the recent past, fewer deliveries already prove a high rate.
        const bool partial = history.positionAt(m_input.now) - history.positionAt(m_recentNs) > kMaxEventsVisited;
        for (std::size_t i = 0; i < m_clients.size(); ++i)
            m_clients[i].busy = m_recentCounts[i] > (partial ? 1 : kMaxInFlight);
    }

private:
    struct MissingText {
        std::size_t client = 0, event = 0;
        const observe::Watcher* watcher = nullptr;
    };

    void addDelivery(const observe::Event& event, const observe::WatchDelivered& delivered) {
        if (delivered.events == 0 || telemetry::isInternalWatch(delivered.watcher)) return;
        const auto client = std::find_if(m_clients.rbegin(), m_clients.rend(), [&](const RingWatchClient& candidate) {
            return m_input.nodes[candidate.place].id == event.node && candidate.firstStream <= delivered.stream;
        });
        if (client == m_clients.rend()) return;
        std::vector<RingWatchEvent>& events = client->events;
        if (events.size() > kMaxInFlight) return;
        if (!events.empty() && events.back().ref.revision.main == delivered.lastRevision) return;
        const bool recent = event.atNs > m_recentNs;
        if (!recent && !events.empty() && events.back().progress >= 1) return;
        // A restarted node reuses its stream IDs, so deliveries from before the watcher was created belong to another.
        const auto& watchers = m_input.state->node(event.node)->watchers;
        const auto watcher = watchers.find({delivered.stream, delivered.watcher});
        if (watcher == watchers.end() || m_created.contains({event.node, delivered.stream, delivered.watcher})) return;

        if (client->streams == 1 && client->firstStream != delivered.stream) return;  // it has a card
        const auto index = static_cast<std::size_t>(m_clients.rend() - client) - 1;
        if (recent) ++m_recentCounts[index];
        if (delivered.events == 1) m_missingTexts.push_back({index, events.size(), &watcher->second});
        const auto count = static_cast<int>(delivered.events);
        events.push_back({{event.node, delivered.stream, delivered.watcher, {delivered.lastRevision, 0}},
                          delivered.events == 1
                              ? QCoreApplication::translate("Ring", "revision %1").arg(delivered.lastRevision)
                              : QCoreApplication::translate("Ring", "%n events", nullptr, count),
                          animationProgress(m_input, event.atNs, kTravelMs)});
    }

    void addText(observe::NodeId node, const observe::KeyChanged& change) {
        std::erase_if(m_missingTexts, [&](const MissingText& missing) {
            RingWatchEvent& event = m_clients[missing.client].events[missing.event];
            if (event.ref.node != node || event.ref.revision.main != change.main ||
                !observe::isWatched(*missing.watcher, std::string(change.key.view())))
                return false;
            event.ref.revision.sub = change.sub;
            event.text = changeText(change);
            return true;
        });
    }

    const ViewInput& m_input;
    std::vector<RingWatchClient>& m_clients;
    observe::TimeNs m_recentNs;               // events after this time are still in flight
    std::vector<std::size_t> m_recentCounts;  // per client
    std::vector<MissingText> m_missingTexts;
    std::set<std::tuple<observe::NodeId, std::uint64_t, std::int64_t>> m_created;
};

}  // namespace ring_watchers

std::vector<std::size_t> ringWatchSlotCounts(const ViewInput& input) {
    std::vector<std::size_t> counts;
    for (const ViewNode& node : input.nodes) {
        std::size_t streams = 0;
        std::uint64_t previous = 0;
        ring_watchers::visitIconWatchers(input, node.id, [&](const observe::Watcher& watcher) {
            if (streams == 0 || watcher.stream != previous) ++streams;
            previous = watcher.stream;
            return streams <= ring_watchers::kMaxIcons;
        });
        counts.push_back(streams > ring_watchers::kMaxIcons ? 1 : streams);
    }
    return counts;
}

std::vector<RingWatchClient> ringWatchClients(const ViewInput& input, const StageLayout& layout) {
    std::vector<RingWatchClient> clients;
    for (std::size_t place = 0; place < std::min(input.nodes.size(), layout.places.size()); ++place) {
        const std::size_t available = layout.places[place].watchSlots.size();
        if (available == 0) continue;
        std::size_t used = 0;
        std::uint64_t previous = 0;
        ring_watchers::visitIconWatchers(input, input.nodes[place].id, [&](const observe::Watcher& watcher) {
            const bool isNewStream = used == 0 || watcher.stream != previous;
            previous = watcher.stream;
            if (isNewStream && used < available) {
                RingWatchClient& added = clients.emplace_back();
                added.place = place;
                added.slot = used++;
                added.firstStream = watcher.stream;
                added.watcher = &watcher;
            }
            clients.back().streams += isNewStream;
            ++clients.back().watchers;
            clients.back().victims += watcher.group == observe::WatcherGroup::victim;
            return true;
        });
    }
    if (!clients.empty()) ring_watchers::DeliveryScan(input, clients).run();
    return clients;
}

QString ringWatchTitle(const RingWatchClient& client) {
    if (client.streams > 1) return QCoreApplication::translate("Ring", "%n clients", nullptr, client.streams);
    if (client.watchers > 1) return QCoreApplication::translate("Ring", "%n watchers", nullptr, client.watchers);
    return QCoreApplication::translate("Ring", "watch %1")
        .arg(QString::fromStdString(observe::watchedKeysText(client.watcher->key, client.watcher->rangeEnd)));
}

QString ringWatchTooltip(const RingWatchClient& client, const QString& nodeName) {
    QStringList lines;
    lines.append(QCoreApplication::translate("Ring", "Watching on %1: %2").arg(nodeName, ringWatchTitle(client)));
    if (!client.events.empty())
        lines.append(QCoreApplication::translate("Ring", "Last delivery: %1, at revision %2")
                         .arg(client.events.front().text, QString::number(client.events.front().ref.revision.main)));
    if (client.victims > 0)
        lines.append(QCoreApplication::translate("Ring", "%n watchers are victims because of a slow client.", nullptr,
                                                 client.victims));
    return lines.join(QStringLiteral("\n"));
}

}  // namespace raftarium::gui
