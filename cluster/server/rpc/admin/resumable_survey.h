// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ResumableSurvey spreads one exact survey of the store (mvcc/store_survey.h) over several GetStorage calls. Each call
// continues where the previous one stopped, so the node does no work while nobody asks. Use it from one thread.
#pragma once

#include "cluster/server/mvcc/store_survey.h"
#include "cluster/server/node/node.h"

#include <cstdint>
#include <optional>

namespace raftarium::rpc {

class ResumableSurvey {
public:
    // Works for `limit`, and for at least one step. The reader gate is released after every step. A finished survey is
    // reused until the store changes; an unfinished one starts over after a compaction.
    const mvcc::StoreSurvey& advance(const node::Node& node, const mvcc::SurveyOptions& options,
                                     base::Nanoseconds limit);
    std::int64_t revision() const { return m_options.revision; }  // the revision that the survey describes

private:
    void step(const mvcc::Store& store);

    std::optional<mvcc::StoreSurvey> m_survey;
    mvcc::SurveyOptions m_options;
    std::int64_t m_compactRevision = 0;
    bool m_compacting = false;
    base::Nanoseconds m_pausedNs = 0;
};

}  // namespace raftarium::rpc
