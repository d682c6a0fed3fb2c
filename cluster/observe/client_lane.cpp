// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/client_lane.h"

#include <algorithm>

namespace raftarium::observe {

namespace {
// The answer was lost or sampled away, or will never come.
constexpr TimeNs kLaneCallTimeoutNs = 20'000'000'000;
constexpr std::size_t kMaxLaneCalls = 4096;
}  // namespace

ClientLane::Slot& ClientLane::slotAt(TimeNs at) {
    if (m_slots.empty()) m_beginNs = at;
    auto place = static_cast<std::size_t>(std::max<TimeNs>(0, at - m_beginNs) / m_widthNs);
    while (place >= kSlotsMax) {
        for (std::size_t i = 0; i < m_slots.size(); i += 2) {
            Slot both = m_slots[i];
            if (i + 1 < m_slots.size()) {
                const Slot& second = m_slots[i + 1];
                both = {both.answered + second.answered, both.failed + second.failed,
                        std::max(both.waiting, second.waiting), std::max(both.slowestNs, second.slowestNs)};
            }
            m_slots[i / 2] = both;
        }
        m_slots.resize((m_slots.size() + 1) / 2);
        m_widthNs *= 2;
        place /= 2;
    }
    if (place >= m_slots.size()) m_slots.resize(place + 1);
    return m_slots[place];
}

void ClientLane::ended(TimeNs from, TimeNs to) {
    slotAt(to);
    const auto placeOf = [this](TimeNs at) {
        return static_cast<std::size_t>(std::max<TimeNs>(0, at - m_beginNs) / m_widthNs);
    };
    for (std::size_t i = placeOf(from) + 1; i < placeOf(to); ++i) ++m_slots[i].waiting;
}

void ClientLane::add(TimeNs at, const ClientRequest& request) {
    if (request.requestId == 0) return;
    const auto open = m_open.find(request.requestId);
    if (request.phase != RequestPhase::answered && request.phase != RequestPhase::failed) {
        if (open != m_open.end()) return;
        std::erase_if(m_open, [&](const auto& one) {
            const bool gone = at - one.second > kLaneCallTimeoutNs;
            if (gone) ended(one.second, one.second + kLaneCallTimeoutNs);
            return gone;
        });
        if (m_open.size() >= kMaxLaneCalls) m_open.erase(m_open.begin());
        m_open.emplace(request.requestId, at);
        return;
    }
    if (open == m_open.end()) return;  // of a forwarded call the other member tells the same
    const TimeNs since = open->second;
    m_open.erase(open);
    ended(since, at);
    Slot& slot = slotAt(at);
    ++(request.phase == RequestPhase::answered ? slot.answered : slot.failed);
    slot.slowestNs = std::max(slot.slowestNs, at - since);
}

TimeNs ClientLane::waitingSinceNs() const {
    TimeNs since = 0;
    for (const auto& [id, at] : m_open)
        if (since == 0 || at < since) since = at;
    return since;
}

}  // namespace raftarium::observe
