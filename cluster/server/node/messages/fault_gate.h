// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What control does to single messages on directed links: cut the link, drop a share, duplicate, delay with jitter,
// hold until a person decides. The raft loop drives it; every action becomes a telemetry event. For links from this
// member it stands before the transport, for links to this member behind it. Delay without jitter keeps the order of a
// link; jitter may change it.
//
// A delayed message normally waits at its sender, and is lost if the sender dies. With `delayAtReceiver`, it waits at
// its receiver instead, and survives as it would on a real network. Both ends are then given the delay.
//
// A proposal that a follower forwards is never sent twice. All other messages may come again, because the core knows
// them by their term and index or by an id. A second copy of a proposal would become a second entry of the log: the
// client's write would take effect again, over what others have been told meanwhile. Members could only drop it if all
// of them, those of etcd included, remembered every request that was ever applied. No transport repeats a message
// either.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"
#include "cluster/common/base/rng.h"
#include "cluster/server/node/calls.h"
#include "cluster/server/node/telemetry/telemetry_event.h"
#include "cluster/server/raft/message.h"

#include <cstdint>
#include <map>
#include <variant>
#include <vector>

namespace raftarium::node {

inline bool mayComeTwice(const raft::Message& message) { return message.type != raft::MessageType::prop; }

// What the gate did to a message, for telemetry.
using GateEvent = std::variant<telemetry::MessageDropped, telemetry::MessageDelayed>;

struct GatedMessage {
    raft::Message message;
    MessageId id;
};

class FaultGate {
public:
    // No message is instant while the cluster is paused. Otherwise, writes would commit on links without a delay.
    static constexpr base::Nanoseconds kPausedDelayNs = 100 * base::kMicrosecond;

    FaultGate(std::uint64_t self, std::uint64_t seed, bool delayAtReceiver = false)
        : m_self(self), m_delayAtReceiver(delayAtReceiver), m_seed(seed), m_rng(seed) {}
    void setPaused(bool paused) { m_paused = paused; }
    // Makes the gate independent of the order in which the messages of one instant arrive.
    void setRepeatable(bool repeatable) { m_repeatable = repeatable; }

    // Errc::invalidArgument: a number is out of range, or a link does not touch this member (control_limits.h).
    base::Status validate(const std::vector<LinkFaults>& links) const;
    // Replaces the faults of the named links. Held messages of a link that no longer holds go on, with its delay.
    void set(const std::vector<LinkFaults>& links, base::Nanoseconds now);
    void clear(base::Nanoseconds now);
    std::vector<LinkFaults> links() const;
    void postpone(std::uint64_t sender, base::Nanoseconds byNs);  // its messages that are delayed here

    // True while a message may be affected or kept. Otherwise callers skip the gate.
    bool active() const { return m_paused || !m_links.empty() || !m_kept.empty(); }

    // Moves `message` to `through` (none, one or two copies), or keeps or drops it; adds what it did to `events`.
    void filter(GatedMessage message, base::Nanoseconds now, std::vector<GatedMessage>& through,
                std::vector<GateEvent>& events);
    // Kept messages whose time has come, in order.
    void takeDue(base::Nanoseconds now, std::vector<GatedMessage>& through, std::vector<GateEvent>& events);
    base::Nanoseconds nextDueNs() const;  // max() if none

    std::vector<MessageInfo> held() const;
    // At most `max` of them: the oldest, but heartbeats and their responses only if there is room left.
    std::vector<MessageInfo> heldUpTo(std::size_t max) const;
    std::vector<MessageInfo> delayed(std::size_t max) const;  // the oldest ones
    bool keeps(const MessageId& id) const;                    // a copy of this message is delayed or held
    // A zero id means all held messages. Errc::notFound if there is no such message. HeldAction::duplicate lets a
    // proposal go once. On a link with a delay what is let go takes that time, and is not in `through` yet.
    // A delayed message can only be named by its id. It is dropped, or becomes due at once.
    base::Status resolve(const MessageId& id, HeldAction action, base::Nanoseconds now,
                         std::vector<GatedMessage>& through, std::vector<GateEvent>& events);

private:
    using Link = std::pair<std::uint64_t, std::uint64_t>;  // from, to
    struct Kept {
        GatedMessage message;
        base::Nanoseconds dueNs = 0;  // kHeld: when a person decides
        std::uint64_t order = 0;
        bool letGo = false;  // it was held, and when it arrives is still to be told
    };
    struct LinkState {
        LinkFaults faults;
        base::Nanoseconds lastDueNs = 0;
    };

    bool isForMe(const GatedMessage& message) const { return message.message.to == m_self; }
    void drop(const GatedMessage& message, DropReason reason, std::vector<GateEvent>& events) const;
    void keep(GatedMessage message, base::Nanoseconds dueNs, std::vector<GateEvent>& events);
    base::Nanoseconds drawJitter(const MessageId& id, base::Nanoseconds maxNs);
    void letGo(Kept& kept, base::Nanoseconds now);
    bool isDelayedByReceiver(const GatedMessage& message) const { return m_delayAtReceiver && !isForMe(message); }
    void passWithoutDelay(GatedMessage message, base::Nanoseconds now, std::vector<GatedMessage>& through,
                          std::vector<GateEvent>& events);

    std::uint64_t m_self;
    bool m_delayAtReceiver;
    bool m_paused = false, m_repeatable = false;
    std::uint64_t m_seed;
    base::Rng m_rng;
    std::map<Link, LinkState> m_links;
    std::vector<Kept> m_kept;
    std::uint64_t m_order = 0;
};

}  // namespace raftarium::node
