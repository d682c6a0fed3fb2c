// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header connects the parts of CaptionFinder. Each function describes an event as it looks from the playhead, and
// returns nothing if the event does not matter or its sentence is no longer true.

#pragma once

#include "cluster/observe/caption/frame_caption.h"
#include "cluster/observe/feed/feed_line.h"
#include "cluster/observe/history.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::observe::captions {

using MaybeCaption = std::optional<FrameCaption>;

inline constexpr std::size_t kMaxEventsVisited = 20'000;

struct Context {
    const History& history;
    const ClusterState& state;  // at the playhead
    const Event& event;
    bool busy = false;  // there are more writes than anyone could read about

    const NodeState* node() const { return state.node(event.node); }
    std::string self() const { return state.nameOf(event.node); }
    FrameCaption caption(base::TextTemplate pattern, std::vector<base::TextValue> values,
                         std::uint64_t entryIndex = 0) const {
        return {{pattern, std::move(values)}, event.atNs, entryIndex};
    }
};

inline bool isRunning(const NodeState* node) { return node != nullptr && node->process == ProcessState::running; }

// These return "n1, n2 and n3".
base::TextValue listOf(const std::vector<base::TextValue>& items);
base::TextValue nameList(const ClusterState& state, std::vector<NodeId> ids);
// Returns "x = 5" for a put, and the summary of any other operation.
base::TextValue writeText(const Operation& operation);

// log_captions.cpp
MaybeCaption describe(const Context& context, const LogAppended& appended);
MaybeCaption describe(const Context& context, const WalSynced& sync);
MaybeCaption describe(const Context& context, const ProgressChanged& change);
MaybeCaption describe(const Context& context, const CommitAdvanced& commit);
MaybeCaption describe(const Context& context, const LogTruncated& cut);
MaybeCaption describe(const Context& context, const LogCompacted& compacted);

// election_captions.cpp
MaybeCaption describe(const Context& context, const RoleChanged& change);
MaybeCaption describe(const Context& context, const VoteCast& vote);
MaybeCaption describe(const Context& context, const VoteTally& tally);

// rule_captions.cpp
MaybeCaption describe(const Context& context, const RuleFired& fired);

// client_captions.cpp
MaybeCaption describe(const Context& context, const Shared<ClientStatus>& reported);
MaybeCaption describe(const Context& context, const KeyRead& read);
MaybeCaption describe(const Context& context, const LeaseChanged& change);
MaybeCaption describe(const Context& context, const Compacted& compacted);

// fault_captions.cpp
MaybeCaption describe(const Context& context, const ActionTaken& action);
MaybeCaption describe(const Context& context, const ProcessChanged& process);
MaybeCaption describe(const Context& context, const DiskChanged& change);

template <typename Kind>
MaybeCaption describe(const Context&, const Kind&) {
    return std::nullopt;
}

// feed_claims.cpp: for an event without a caption of its own, says whether the event feed's sentence is still true.
bool isFeedLineTrue(const ClusterState& state, const Event& event);

}  // namespace raftarium::observe::captions
