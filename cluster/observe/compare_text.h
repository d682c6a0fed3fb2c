// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function writes a transaction's condition as `etcdctl txn` does. The caller shortens its key and its value.
#pragma once

#include "cluster/common/telemetry/operation.h"

#include <array>
#include <string>

namespace raftarium::observe {

inline std::string compareText(const telemetry::Compare& compare, const std::string& key, const std::string& value) {
    constexpr std::array kTargets{"version", "create", "mod", "value", "lease"};
    constexpr std::array kResults{"=", ">", "<", "!="};
    return kTargets[static_cast<std::size_t>(compare.target) % kTargets.size()] + ('(' + key + ") ") +
           kResults[static_cast<std::size_t>(compare.result) % kResults.size()] + ' ' +
           (compare.target == telemetry::CompareTarget::value ? value : std::to_string(compare.number));
}

}  // namespace raftarium::observe
