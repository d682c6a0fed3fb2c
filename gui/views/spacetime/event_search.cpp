// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/spacetime/event_search.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/feed/message_names.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <array>

namespace raftarium::gui {

namespace {

using observe::MessageKind;

constexpr std::size_t kKinds = static_cast<std::size_t>(MessageKind::other) + 1;

class Search {
public:
    explicit Search(const QString& wanted) : m_wanted(wanted), m_bytes(wanted.toStdString()) {
        for (std::size_t kind = 0; kind < kKinds; ++kind) {
            m_names[kind] = say(observe::nameOf(static_cast<MessageKind>(kind)));
            m_fits[kind] = m_names[kind].contains(wanted, Qt::CaseInsensitive);
        }
    }

    // Text of the hit; empty: it is none.
    QString operator()(const observe::MessageSent& sent) const {
        const auto kind = static_cast<std::size_t>(sent.message.kind);
        return m_fits[kind] ? m_names[kind] : QString();
    }
    QString operator()(const observe::ClientRequest& request) const {
        return request.phase == observe::RequestPhase::received ? whole(summaryOf(*request.operation)) : QString();
    }
    QString operator()(const observe::KeyChanged& change) const { return whole(std::string(change.key.view())); }
    template <typename Other>
    QString operator()(const Other&) const {
        return {};
    }

private:
    QString whole(const std::string& text) const {
        const auto found = std::search(text.begin(), text.end(), m_bytes.begin(), m_bytes.end(), [](char a, char b) {
            return std::tolower(static_cast<unsigned char>(a)) == std::tolower(static_cast<unsigned char>(b));
        });
        return found == text.end() ? QString() : QString::fromStdString(text);
    }

    QString m_wanted;
    std::string m_bytes;
    std::array<QString, kKinds> m_names;
    std::array<bool, kKinds> m_fits{};
};

observe::Subject subjectOf(const observe::Event& event) {
    if (const auto* sent = std::get_if<observe::MessageSent>(&event.kind)) return sent->message.key;
    return observe::refOf(event);
}

}  // namespace

std::vector<SearchHit> searchEvents(const observe::History& history, const FeedModel& feed, const QString& wanted) {
    std::vector<SearchHit> hits;
    if (wanted.isEmpty()) return hits;
    const Search search(wanted);
    for (std::size_t at = history.size(); at > 0 && hits.size() < kHitsMax; --at) {
        const observe::Event& event = history.at(at - 1);
        QString text = std::visit(search, event.kind);
        if (!text.isEmpty()) hits.push_back({event.atNs, subjectOf(event), std::move(text)});
    }
    for (int row = feed.count(); row > 0 && hits.size() < 2 * kHitsMax; --row) {
        QString text = feed.textOf(row - 1);
        if (text.contains(wanted, Qt::CaseInsensitive))
            hits.push_back({feed.timeOf(row - 1), feed.eventOf(row - 1), std::move(text)});
    }
    std::stable_sort(hits.begin(), hits.end(), [](const SearchHit& a, const SearchHit& b) { return a.atNs < b.atNs; });
    // A request is in the feed as well.
    hits.erase(std::unique(hits.begin(), hits.end(),
                           [](const SearchHit& a, const SearchHit& b) { return a.subject == b.subject; }),
               hits.end());
    return hits;
}

}  // namespace raftarium::gui
