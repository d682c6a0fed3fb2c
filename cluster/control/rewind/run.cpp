// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/run.h"

#include "cluster/common/base/audit.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/clock/clock_file.h"
#include "cluster/control/spec/paths.h"
#include "proto/raftarium/run.pb.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <fstream>

namespace raftarium::control {

namespace run_file {
namespace {

// QML's numbers hold nanoseconds exactly only for 104 days.
constexpr base::Nanoseconds kMaxTimeNs = 100 * 24 * 3600 * base::kSecond;
constexpr int kMaxRestartActions = 1000;

std::optional<Action> parseAction(const std::string& text) {
    const auto json = base::parseLimitedJson<nlohmann::json>(text);
    auto action = actionFromJson(json);
    // In a run that was saved without this field, every timeout let time pass.
    if (auto* const timeOut = action ? std::get_if<TimeOut>(&*action) : nullptr; timeOut && !json.contains("waits"))
        timeOut->waits = true;
    return action && isRunInput(*action) ? std::optional(std::move(*action)) : std::nullopt;
}

bool isInstantBetween(base::Nanoseconds timeNs, base::Nanoseconds minNs, base::Nanoseconds maxNs) {
    return timeNs >= minNs && timeNs <= maxNs && timeNs % clock::kInstantNs == 0;
}

bool readInputs(const run::v1::Run& stored, Run& run) {
    base::Nanoseconds previousNs = run.beginNs;
    for (const run::v1::Input& input : stored.inputs()) {
        if (!isInstantBetween(input.at_ns(), previousNs, run.endNs)) return false;
        if (!isInstantBetween(input.end_ns(), input.at_ns(), run.endNs)) return false;
        previousNs = input.end_ns();
        run.inputs.push_back({input.at_ns(), parseAction(input.action()), input.end_ns(), input.running(),
                              input.node_id(), input.requests().SerializeAsString(), input.cancels_changes()});
        if (input.cancels_changes()) continue;
        if (!run.inputs.back().action && (!input.action().empty() || input.requests().inputs().empty())) return false;
    }
    return true;
}

bool readDigests(const run::v1::Run& stored, Run& run) {
    if (stored.digests_size() != stored.digest_gaps_ns_size()) return false;
    base::Nanoseconds atNs = run.beginNs;
    for (int index = 0; index < stored.digests_size(); ++index) {
        if (!isInstantBetween(stored.digest_gaps_ns(index), 0, run.endNs - atNs)) return false;
        atNs += stored.digest_gaps_ns(index);
        run.digests.push_back({atNs, stored.digests(index)});
    }
    return true;
}

std::optional<Run> decode(const run::v1::Run& stored) {
    Run run{stored.seed(), stored.origin_ns(), stored.begin_ns(), stored.end_ns()};
    if (!isInstantBetween(run.originNs, base::kSecond, kMaxTimeNs) ||
        !isInstantBetween(run.beginNs, run.originNs, kMaxTimeNs) ||
        !isInstantBetween(run.endNs, run.beginNs, kMaxTimeNs) || stored.restart_actions_size() > kMaxRestartActions)
        return std::nullopt;
    for (const std::string& text : stored.restart_actions()) {
        const auto action = parseAction(text);
        if (!action) return std::nullopt;
        run.restartActions.push_back(*action);
    }
    if (stored.cutoff_reason() != 0)
        run.cutoff = {stored.cutoff_ns(), static_cast<Cutoff::Reason>(stored.cutoff_reason())};
    // A later version may record inputs that this one does not know. Its run can still start from the disks.
    const bool isRepeatable =
        run.endNs - run.beginNs <= kMaxRunNs && readInputs(stored, run) && readDigests(stored, run);
    if (!isRepeatable && !run.cutoff) run.cutoff = {run.beginNs, Cutoff::Reason::notRewindable};
    return run;
}

}  // namespace
}  // namespace run_file

Run Run::upTo(base::Nanoseconds timeNs) const {
    Run part{seed, originNs, beginNs, timeNs};
    part.inputs.assign(inputs.begin(), std::ranges::upper_bound(inputs, timeNs, {}, &RunInput::atNs));
    part.digests.assign(digests.begin(), std::ranges::upper_bound(digests, timeNs, {}, &RunDigest::atNs));
    if (!part.inputs.empty()) part.inputs.back().endNs = std::min(part.inputs.back().endNs, timeNs);
    return part;
}

base::Status auditRunOrder(const Run& run) {
    if (!run.inputs.empty() && run.inputs.front().atNs < run.beginNs)
        return base::brokenInvariant("an input precedes the beginning of its run");
    if (!std::ranges::is_sorted(run.inputs, {}, &RunInput::atNs))
        return base::brokenInvariant("the inputs of a run are out of order");
    if (!std::ranges::is_sorted(run.digests, {}, &RunDigest::atNs))
        return base::brokenInvariant("the digests of a run are out of order");
    return {};
}

std::string encodeRun(const Run& run) {
    run::v1::Run stored;
    stored.set_seed(run.seed);
    stored.set_origin_ns(run.originNs);
    stored.set_begin_ns(run.beginNs);
    stored.set_end_ns(run.endNs);
    for (const RunInput& input : run.inputs) {
        run::v1::Input& out = *stored.add_inputs();
        out.set_at_ns(input.atNs);
        out.set_end_ns(input.endNs);
        out.set_running(input.running);
        out.set_node_id(input.node);
        out.set_cancels_changes(input.cancelsChanges);
        if (input.action)
            out.set_action(actionToJson(*input.action).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
        else
            (void)out.mutable_requests()->ParseFromString(input.requests);
    }
    base::Nanoseconds previousNs = run.beginNs;
    for (const RunDigest& digest : run.digests) {
        stored.add_digests(digest.value);
        stored.add_digest_gaps_ns(digest.atNs - std::exchange(previousNs, digest.atNs));
    }
    if (run.cutoff) {
        stored.set_cutoff_ns(run.cutoff->atNs);
        stored.set_cutoff_reason(static_cast<std::uint32_t>(run.cutoff->reason));
    }
    for (const Action& action : run.restartActions) stored.add_restart_actions(actionToJson(action).dump());
    return stored.SerializeAsString();
}

base::Result<Run> readRun(const std::string& path) {
    std::error_code error;
    const std::uintmax_t size = std::filesystem::file_size(path, error);
    if (error) return ioError("cannot read " + path, error.value());
    std::ifstream file(path, std::ios::binary);
    run::v1::Run stored;
    if (size <= 2 * kMaxRunBytes && stored.ParseFromIstream(&file))
        if (std::optional<Run> run = run_file::decode(stored)) return std::move(*run);
    return base::sayError(base::Errc::corruption, {RAFTARIUM_TEXT("Control", "the saved run is damaged"), {}});
}

}  // namespace raftarium::control
