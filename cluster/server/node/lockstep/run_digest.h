// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RunDigest sums up what a node has done and when, so that a rewind can check that it repeats the original run. It does
// not rely on telemetry, which is sampled.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/rng.h"
#include "cluster/server/raft/message.h"

#include <initializer_list>

namespace raftarium::node {

class RunDigest {
public:
    void add(base::Nanoseconds now, std::initializer_list<std::uint64_t> values) {
        mix(static_cast<std::uint64_t>(now));
        for (const std::uint64_t value : values) mix(value);
    }

    // This covers writes to the WAL too, because they are messages to the node's own storage.
    void add(base::Nanoseconds now, const raft::Message& message) {
        add(now, {static_cast<std::uint64_t>(message.type), message.from, message.to, message.term, message.logTerm,
                  message.index, message.commit, message.vote, message.reject ? 1U : 0U, message.context.size()});
        for (const raft::Entry& entry : message.entries) add(now, {entry.index, entry.term});
    }

    std::uint64_t value() const { return m_value; }

private:
    void mix(std::uint64_t value) { m_value = base::Rng(m_value ^ value).next(); }

    std::uint64_t m_value = 0;
};

}  // namespace raftarium::node
