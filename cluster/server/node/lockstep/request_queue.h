// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RequestQueue holds the requests of clients until the supervisor admits them, so that each reaches the Raft loop at a
// recorded instant. A replayed request has no client, but a client that repeats it with the same key gets its result.
#pragma once

#include "cluster/server/node/calls.h"

#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace raftarium::node {

class RequestQueue {
public:
    struct Request {
        ClientInput input;
        ProposalDone done;       // for every kind but a renewal; only a proposal has a response
        RenewDone renewed = {};  // for a renewal
        void fail(const base::Error& error) const { renewed ? renewed(error) : done(error); }
    };

    void add(Request request);
    // Admits the `replayed` requests, or else the waiting ones, and returns them.
    std::vector<ClientInput> admit(const std::vector<ClientInput>& replayed);
    void addAdmitted(Request request) { m_admitted.push_back(std::move(request)); }
    std::vector<Request> takeAdmitted() { return std::exchange(m_admitted, {}); }
    std::vector<Request> takeAll();
    // Returns the ID of the replayed proposal that this request repeats, or else `requestId`.
    std::uint64_t originalIdOf(std::uint64_t requestId) const;

    bool hasWaiting() const { return !m_waiting.empty(); }
    bool hasAdmitted() const { return !m_admitted.empty(); }

private:
    struct Replayed {
        std::optional<base::Result<Applied>> result;  // until a client takes it
        ProposalDone client;
        bool isClaimed = false;
        std::uint64_t id = 0;
    };
    Request replay(const ClientInput& input);

    std::vector<Request> m_waiting, m_admitted;
    std::map<std::pair<ClientInput::Kind, std::uint64_t>, std::shared_ptr<Replayed>> m_replayed;  // by kind and key
    std::map<std::uint64_t, std::uint64_t> m_originalIds;  // by the ID of the repeated proposal
};

}  // namespace raftarium::node
