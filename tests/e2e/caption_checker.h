// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CaptionChecker reads an English caption as a person would, and compares each node, term, index and count in it with
// the state of the frame. It shares no code with the captions.

#pragma once

#include "cluster/observe/cluster_state.h"

#include <QString>

#include <set>

namespace raftarium::e2e {

class CaptionChecker {
public:
    // Returns false if the caption is false, or if the checker does not know its kind of sentence.
    bool isTrue(const QString& caption, const observe::ClusterState& state);
    std::size_t kindsSeen() const { return m_seen.size(); }

private:
    std::set<std::size_t> m_seen;
};

}  // namespace raftarium::e2e
