// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An audit checks an invariant that is too expensive to check in production, such as the whole key index against the
// backend. Audits run in the simulator, the fuzzers and the sanitizer builds. Each one returns the broken invariant as
// an error, so that a test can show that the audit is able to fail.
#pragma once

#include "cluster/common/base/result.h"

namespace raftarium::base {

// Audits are enabled by default only in sanitizer builds.
bool auditsEnabled();
void setAuditsEnabled(bool enabled);

inline Error brokenInvariant(std::string text) { return {Errc::internal, std::move(text)}; }

}  // namespace raftarium::base

// Evaluates `audit`, which is a Status or a Result, only if audits are enabled. An error aborts the process.
#define RAFTARIUM_AUDIT(audit)                                                                \
    do {                                                                                      \
        if (!::raftarium::base::auditsEnabled()) break;                                       \
        if (const auto audited = (audit); !audited)                                           \
            ::raftarium::base::checkFailed(__FILE__, __LINE__, #audit, audited.error().text); \
    } while (false)
