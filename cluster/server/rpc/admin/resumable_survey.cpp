// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/admin/resumable_survey.h"

#include "cluster/server/mvcc/store.h"
#include "cluster/server/rpc/api/api_context.h"

namespace raftarium::rpc {

namespace {
// After a longer pause the caller has left, and the next one wants the current revision.
constexpr base::Nanoseconds kSurveyPauseMax = 30 * base::kSecond;
}  // namespace

const mvcc::StoreSurvey& ResumableSurvey::advance(const node::Node& node, const mvcc::SurveyOptions& options,
                                                  base::Nanoseconds limit) {
    const base::Nanoseconds begin = monotonicNow();
    if (options.separator != m_options.separator || options.partsMax != m_options.partsMax ||
        begin - m_pausedNs > kSurveyPauseMax) {
        m_survey.reset();
        m_options = options;
    }
    do {
        node.read([this](const mvcc::Store& store) { step(store); });
        m_pausedNs = monotonicNow();
    } while (!m_survey->complete() && m_pausedNs - begin < limit);
    return *m_survey;
}

void ResumableSurvey::step(const mvcc::Store& store) {
    const bool rowsRemoved = store.compactRevision() != m_compactRevision || store.compactionPending() != m_compacting;
    const bool outdated = m_survey && m_survey->complete() && (m_compacting || store.revision() != m_options.revision);
    if (!m_survey || rowsRemoved || outdated) {
        m_options.revision = store.revision();
        m_compactRevision = store.compactRevision();
        m_compacting = store.compactionPending();
        m_survey.emplace(m_options);
    }
    if (!m_survey->complete()) store.survey(*m_survey);
}

}  // namespace raftarium::rpc
