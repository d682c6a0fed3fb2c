// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/audit.h"

#include <atomic>

namespace raftarium::base {
namespace {

#ifdef RAFTARIUM_SANITIZED
std::atomic<bool> auditsAreEnabled = true;
#else
std::atomic<bool> auditsAreEnabled = false;
#endif

}  // namespace

bool auditsEnabled() { return auditsAreEnabled.load(std::memory_order_relaxed); }
void setAuditsEnabled(bool enabled) { auditsAreEnabled.store(enabled, std::memory_order_relaxed); }

}  // namespace raftarium::base
