// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/messages/fault_gate.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/node/control_limits.h"
#include "cluster/server/node/telemetry/telemetry_values.h"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

namespace raftarium::node {
namespace {

constexpr base::Nanoseconds kHeld = std::numeric_limits<base::Nanoseconds>::max();

}  // namespace

base::Status FaultGate::validate(const std::vector<LinkFaults>& links) const {
    for (const LinkFaults& link : links)
        if (auto status = checkLinkFaults(link, m_self); !status) return status;
    return {};
}

void FaultGate::set(const std::vector<LinkFaults>& links, base::Nanoseconds now) {
    for (const LinkFaults& link : links) {
        const Link key{link.from, link.to};
        if (link.none())
            m_links.erase(key);
        else
            m_links[key].faults = link;
        if (link.hold) continue;
        for (Kept& kept : m_kept)
            if (kept.dueNs == kHeld && kept.message.message.from == link.from && kept.message.message.to == link.to)
                letGo(kept, now);
    }
}

// It goes on as slowly as others of its link: people are to see it.
void FaultGate::letGo(Kept& kept, base::Nanoseconds now) {
    kept.dueNs = now;
    const auto link = m_links.find({kept.message.message.from, kept.message.message.to});
    if (link == m_links.end() || link->second.faults.delayNs == 0) return;
    kept.letGo = true;
    if (isDelayedByReceiver(kept.message)) return;
    kept.dueNs = std::max(now + link->second.faults.delayNs, link->second.lastDueNs);
    link->second.lastDueNs = kept.dueNs;
}

void FaultGate::passWithoutDelay(GatedMessage message, base::Nanoseconds now, std::vector<GatedMessage>& through,
                                 std::vector<GateEvent>& events) {
    if (m_paused && isForMe(message) == m_delayAtReceiver)
        keep(std::move(message), now + kPausedDelayNs, events);
    else
        through.push_back(std::move(message));
}

void FaultGate::postpone(std::uint64_t sender, base::Nanoseconds byNs) {
    for (Kept& kept : m_kept) {
        if (kept.dueNs == kHeld || kept.message.id.sender != sender) continue;
        kept.dueNs += byNs;
        kept.letGo = true;  // takeDue() reports the new time
    }
}

void FaultGate::clear(base::Nanoseconds now) {
    m_links.clear();
    for (Kept& kept : m_kept) kept.dueNs = std::min(kept.dueNs, now);
}

std::vector<LinkFaults> FaultGate::links() const {
    std::vector<LinkFaults> out;
    for (const auto& [key, state] : m_links) out.push_back(state.faults);
    return out;
}

void FaultGate::drop(const GatedMessage& message, DropReason reason, std::vector<GateEvent>& events) const {
    events.push_back(telemetry::MessageDropped{valueOf(message.message, message.id), reason, isForMe(message)});
}

void FaultGate::keep(GatedMessage message, base::Nanoseconds dueNs, std::vector<GateEvent>& events) {
    events.push_back(
        telemetry::MessageDelayed{valueOf(message.message, message.id), dueNs == kHeld ? 0 : dueNs, isForMe(message)});
    m_kept.push_back({std::move(message), dueNs, ++m_order});
}

base::Nanoseconds FaultGate::drawJitter(const MessageId& id, base::Nanoseconds maxNs) {
    const std::uint64_t bound = static_cast<std::uint64_t>(maxNs) + 1;
    if (!m_repeatable) return static_cast<base::Nanoseconds>(m_rng.below(bound));
    const std::uint64_t copy = keeps(id) ? 1 : 0;
    base::Rng ofMessage(base::Rng(m_seed ^ id.sender).next() + 2 * id.counter + copy);
    return static_cast<base::Nanoseconds>(ofMessage.below(bound));
}

void FaultGate::filter(GatedMessage message, base::Nanoseconds now, std::vector<GatedMessage>& through,
                       std::vector<GateEvent>& events) {
    const auto it = m_links.find({message.message.from, message.message.to});
    if (it == m_links.end()) return passWithoutDelay(std::move(message), now, through, events);
    const LinkFaults& faults = it->second.faults;
    if (faults.cut || (faults.dropShare > 0 && m_rng.chance(faults.dropShare))) {
        drop(message, faults.cut ? DropReason::linkCut : DropReason::loss, events);
        return;
    }
    const auto pass = [&](GatedMessage one) {
        if (faults.hold) {
            keep(std::move(one), kHeld, events);
        } else if ((faults.delayNs > 0 || faults.jitterNs > 0) && !isDelayedByReceiver(one)) {
            base::Nanoseconds due = now + faults.delayNs;
            if (faults.jitterNs > 0)
                due += drawJitter(one.id, faults.jitterNs);
            else
                due = std::max(due, it->second.lastDueNs);
            it->second.lastDueNs = std::max(it->second.lastDueNs, due);
            keep(std::move(one), due, events);
        } else {
            passWithoutDelay(std::move(one), now, through, events);
        }
    };
    if (faults.duplicateShare > 0 && mayComeTwice(message.message) && m_rng.chance(faults.duplicateShare))
        pass(message);
    pass(std::move(message));
}

void FaultGate::takeDue(base::Nanoseconds now, std::vector<GatedMessage>& through, std::vector<GateEvent>& events) {
    if (m_kept.empty()) return;
    for (Kept& kept : m_kept)
        if (std::exchange(kept.letGo, false))
            events.push_back(telemetry::MessageDelayed{valueOf(kept.message.message, kept.message.id), kept.dueNs,
                                                       isForMe(kept.message)});
    std::vector<Kept> due;
    for (auto it = m_kept.begin(); it != m_kept.end();) {
        if (it->dueNs > now) {
            ++it;
            continue;
        }
        due.push_back(std::move(*it));
        it = m_kept.erase(it);
    }
    std::ranges::sort(due, {}, [this](const Kept& kept) {
        const MessageId id = m_repeatable ? kept.message.id : MessageId();
        return std::tuple(kept.dueNs, id.sender, id.incarnation, id.counter, kept.order);
    });
    for (Kept& kept : due) {
        const auto it = m_links.find({kept.message.message.from, kept.message.message.to});
        if (it != m_links.end() && it->second.faults.cut) {
            drop(kept.message, DropReason::linkCut, events);
            continue;
        }
        through.push_back(std::move(kept.message));
    }
}

base::Nanoseconds FaultGate::nextDueNs() const {
    base::Nanoseconds next = kHeld;
    for (const Kept& kept : m_kept) next = std::min(next, kept.dueNs);
    return next;
}

std::vector<MessageInfo> FaultGate::held() const {
    std::vector<MessageInfo> out;
    for (const Kept& kept : m_kept)
        if (kept.dueNs == kHeld) out.push_back(valueOf(kept.message.message, kept.message.id));
    return out;
}

std::vector<MessageInfo> FaultGate::heldUpTo(std::size_t max) const {
    std::vector<MessageInfo> out;
    for (const bool heartbeats : {false, true}) {
        for (auto kept = m_kept.begin(); kept != m_kept.end() && out.size() < max; ++kept) {
            const raft::Message& message = kept->message.message;
            const bool isHeartbeat =
                message.type == raft::MessageType::heartbeat || message.type == raft::MessageType::heartbeatResp;
            if (kept->dueNs == kHeld && isHeartbeat == heartbeats) out.push_back(valueOf(message, kept->message.id));
        }
    }
    return out;
}

std::vector<MessageInfo> FaultGate::delayed(std::size_t max) const {
    std::vector<MessageInfo> out;
    for (auto kept = m_kept.begin(); kept != m_kept.end() && out.size() < max; ++kept)
        if (kept->dueNs != kHeld) out.push_back(valueOf(kept->message.message, kept->message.id));
    return out;
}

bool FaultGate::keeps(const MessageId& id) const {
    return std::any_of(m_kept.rbegin(), m_kept.rend(), [&id](const Kept& kept) { return kept.message.id == id; });
}

base::Status FaultGate::resolve(const MessageId& id, HeldAction action, base::Nanoseconds now,
                                std::vector<GatedMessage>& through, std::vector<GateEvent>& events) {
    bool found = id == MessageId{};
    std::vector<Kept> copies;
    for (auto it = m_kept.begin(); it != m_kept.end();) {
        const bool isHeld = it->dueNs == kHeld;
        if (id == MessageId{} ? !isHeld : !(it->message.id == id)) {
            ++it;
            continue;
        }
        found = true;
        if (isHeld && action != HeldAction::drop) letGo(*it, now);
        if (!isHeld) it->dueNs = now;  // takeDue() still drops it if its link has been cut
        if (action != HeldAction::drop && (it->letGo || !isHeld)) {
            if (action == HeldAction::duplicate && mayComeTwice(it->message.message)) copies.push_back(*it);
            ++it;
            continue;
        }
        GatedMessage message = std::move(it->message);
        it = m_kept.erase(it);
        if (action == HeldAction::drop) {
            drop(message, DropReason::byHand, events);
            continue;
        }
        if (action == HeldAction::duplicate && mayComeTwice(message.message)) through.push_back(message);
        through.push_back(std::move(message));
    }
    for (Kept& copy : copies) {
        copy.letGo = false;  // it is told of once
        copy.order = ++m_order;
        m_kept.push_back(std::move(copy));
    }
    if (found) return {};
    return base::Error{base::Errc::notFound, "no held message has the ID " + base::hexId(id.sender) + "/" +
                                                 std::to_string(id.incarnation) + "/" + std::to_string(id.counter)};
}

}  // namespace raftarium::node
