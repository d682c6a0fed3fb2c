// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/control_limits.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/hanging_disk.h"

namespace raftarium::node {
namespace {

constexpr base::Nanoseconds kDelayMax = 60 * base::kSecond;
constexpr std::uint32_t kElectionTicksMax = 10'000;

base::Error outOfRange(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

base::Status checkDelay(const char* field, base::Nanoseconds value) {
    if (value >= 0 && value <= kDelayMax) return {};
    return outOfRange(std::string(field) + " is " + std::to_string(value) +
                      "; it must be between 0 and 60,000,000,000 (60 s)");
}

base::Status checkShare(const char* field, double value) {
    if (value >= 0 && value <= 1) return {};  // false for NaN
    return outOfRange(std::string(field) + " is " + std::to_string(value) + "; it must be between 0 and 1");
}

}  // namespace

base::Status checkLinkFaults(const LinkFaults& faults, std::uint64_t self) {
    const std::string link = base::hexId(faults.from) + " to " + base::hexId(faults.to);
    if (faults.from == 0 || faults.to == 0) return outOfRange("link " + link + ": both ends must be specified");
    if (faults.from == faults.to) return outOfRange("link " + link + ": a member cannot have a link to itself");
    if (faults.from != self && faults.to != self) {
        return outOfRange("link " + link + ": one end must be this member, " + base::hexId(self));
    }
    for (const base::Status& check :
         {checkDelay("delay_ns", faults.delayNs), checkDelay("jitter_ns", faults.jitterNs),
          checkShare("drop_share", faults.dropShare), checkShare("duplicate_share", faults.duplicateShare)}) {
        if (!check) return outOfRange("link " + link + ": " + check.error().text);
    }
    return {};
}

base::Status checkCatchUpBatches(std::uint32_t batches) {
    constexpr std::uint32_t kMaxBatches = 100;
    if (batches <= kMaxBatches) return {};
    return base::Error{base::Errc::invalidArgument, "cannot run " + std::to_string(batches) +
                                                        " catch-up batches at once; the maximum is " +
                                                        std::to_string(kMaxBatches)};
}

base::Status checkDiskFaults(const DiskFaults& faults) {
    if (faults.syncDelayNs == telemetry::kHangingNs) return {};
    return checkDelay("sync_delay_ns", faults.syncDelayNs);
}

base::Status checkPace(const Pace& pace) {
    if (pace.tickNs < base::kMillisecond || pace.tickNs > 60 * base::kSecond) {
        return outOfRange("tick_ns is " + std::to_string(pace.tickNs) +
                          "; it must be between 1,000,000 (1 ms) and 60,000,000,000 (60 s)");
    }
    if (pace.heartbeatTicks < 1 || pace.heartbeatTicks > kElectionTicksMax / 2) {
        return outOfRange("heartbeat_ticks is " + std::to_string(pace.heartbeatTicks) +
                          "; it must be between 1 and 5,000");
    }
    if (pace.electionTicks < 2 * pace.heartbeatTicks || pace.electionTicks > kElectionTicksMax) {
        return outOfRange("election_ticks is " + std::to_string(pace.electionTicks) +
                          "; it must be in the range from twice heartbeat_ticks (" +
                          std::to_string(2 * pace.heartbeatTicks) + ") to 10,000");
    }
    return {};
}

}  // namespace raftarium::node
