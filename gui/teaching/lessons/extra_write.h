// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExtraWrite finds out whether the user has written to a lesson's store outside a task. Captions and hints name
// revisions and values, so they may be wrong from then on.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/event.h"

#include <optional>
#include <utility>

namespace raftarium::gui {

class ExtraWrite {
public:
    static constexpr observe::TimeNs kCommitNs = 3'000'000'000;

    struct Moment {
        observe::TimeNs clusterNs = 0;
        std::int64_t revision = 0;
        std::uint64_t newestPendingWrite = 0;  // the index of an uncommitted write in some node's log, or 0
    };

    void noteChange(base::Text change, const Moment& now) { m_latest = {std::move(change), now}; }

    // While the lesson runs commands or a task, its writes look like the user's. So a change counts as a write if it
    // has not had time to commit by then, or if a write has been waiting for a quorum since the change.
    void update(const Moment& now, bool isLessonIdle) {
        if (!m_latest) return;
        const Moment& then = m_latest->at;
        const bool counts = isLessonIdle ? now.revision > then.revision
                                         : now.clusterNs - then.clusterNs < kCommitNs ||
                                               now.newestPendingWrite > then.newestPendingWrite;
        if (counts) m_found = m_latest->text;
        if (counts || !isLessonIdle) m_latest.reset();
    }

    const std::optional<base::Text>& found() const { return m_found; }  // what the user did

private:
    struct Change {
        base::Text text;
        Moment at;
    };

    std::optional<Change> m_latest;
    std::optional<base::Text> m_found;
};

}  // namespace raftarium::gui
