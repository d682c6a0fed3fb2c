// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Load that goes on until it is told to end, at a rate that can be changed meanwhile.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/load/load_spec.h"

#include <cstdint>
#include <memory>
#include <string>

namespace raftarium::load {

// What happened between two looks.
struct LoadWindow {
    double seconds = 0;
    std::uint64_t operations = 0;  // answered without error
    std::uint64_t errors = 0;
    std::int64_t p50Ns = 0, p99Ns = 0;  // of the answered ones: from sending to the answer
    std::string lastError;
    double perSecond() const { return seconds > 0 ? static_cast<double>(operations) / seconds : 0; }
};

class SteeredLoad {
public:
    // Begins on a thread of its own. `spec.total` is not heeded; the kind watch counts no events.
    explicit SteeredLoad(const LoadSpec& spec);
    // Gives up the calls that are still open.
    ~SteeredLoad();

    void setRate(double perSecond);
    LoadWindow look();
    base::Status status() const;  // why there is no load: bad settings, or no server can be reached

private:
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

}  // namespace raftarium::load
