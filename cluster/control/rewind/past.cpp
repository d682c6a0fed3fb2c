// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/past.h"

#include "cluster/common/clock/clock_file.h"
#include "cluster/control/rewind/cutoff_migration.h"

#include <absl/strings/str_format.h>

namespace raftarium::control {

std::string recordingOf(const std::string& runDirectory) { return runDirectory + "/recording.raftrace"; }

std::string secondsText(base::Nanoseconds sinceOriginNs) {
    return absl::StrFormat("%.6f", static_cast<double>(sinceOriginNs) / static_cast<double>(base::kSecond));
}

namespace {

base::Text runTitle(const std::string& customTitle, const base::Text& difference) {
    if (!customTitle.empty()) return {RAFTARIUM_TEXT("Control", "{0}"), {customTitle}};
    return *difference.pattern.source == 0 ? base::Text{RAFTARIUM_TEXT("Branch", "untitled"), {}} : difference;
}

}  // namespace

base::Text titleOf(const Branch& branch) { return runTitle(branch.customTitle, branch.difference); }

base::Text currentRunTitle(const Past& past, const Branch& comparedWith) {
    return runTitle(past.customTitle, comparedWith.currentRunDifference);
}

base::Text cutoffText(Cutoff::Reason reason) {
    if (auto migrated = migrateCutoffReason(static_cast<int>(reason))) return std::move(*migrated);
    using enum Cutoff::Reason;
    switch (reason) {
        case membershipChange:
            return {RAFTARIUM_TEXT("Control", "another program changed a member's address or started its own node"),
                    {}};
        case frozenNode:
            return {RAFTARIUM_TEXT("Control", "another program froze a node for too long"), {}};
        case load:
            return {RAFTARIUM_TEXT("Control", "the cluster was put under load"), {}};
        case replacedData:
            return {RAFTARIUM_TEXT("Control", "the nodes' data was restored, damaged or erased"), {}};
        case stuckNode:
            return {RAFTARIUM_TEXT("Control", "a node stopped responding"), {}};
        case externalStop:
            return {RAFTARIUM_TEXT("Control", "another program stopped a node"), {}};
        case tooLarge:
            return {RAFTARIUM_TEXT("Control", "the session grew too long or its data too large"), {}};
        case fullDisk:
            return {RAFTARIUM_TEXT("Control", "a node ran out of disk space"), {}};
        case notRewindable:
            break;
    }
    return {RAFTARIUM_TEXT("Control", "the cluster was not rewindable"), {}};
}

base::Text restartText(Past::Restart restart) {
    if (restart == Past::Restart::mismatch)
        return {RAFTARIUM_TEXT("Control",
                               "The saved run could not be repeated exactly, so the nodes restarted from their disks. "
                               "The data is complete, but the nodes will hold a new election."),
                {}};
    return {RAFTARIUM_TEXT("Control",
                           "The cluster was not rewindable at that moment, so the nodes restarted from their disks. "
                           "The data is complete, but the nodes will hold a new election."),
            {}};
}

base::Error notRewindable() {
    return base::sayError(base::Errc::unimplemented,
                          {RAFTARIUM_TEXT("Control",
                                          "this cluster is not rewindable: stop it, and start it again with "
                                          "'raftariumctl cluster start NAME --rewindable'"),
                           {}});
}

std::optional<base::Error> whyNotContinueFrom(const Past& past, base::Nanoseconds atNs) {
    if (!past.rewindable) return notRewindable();
    const auto seconds = [&past](base::Nanoseconds ns) { return secondsText(ns - past.originNs); };
    const base::Nanoseconds instantNs = clock::instantAtOrBefore(atNs);
    if (instantNs < past.beginNs)
        return base::sayError(
            base::Errc::outOfRange,
            {RAFTARIUM_TEXT("Control",
                            "cannot go back before {0} s, because the nodes restarted from their disks then"),
             {seconds(past.beginNs)}});
    if (past.cutoff && instantNs > past.cutoff->atNs)
        return base::sayError(
            base::Errc::outOfRange,
            {RAFTARIUM_TEXT("Control",
                            "only moments up to {0} s can be continued, because {1}; to make the cluster rewindable "
                            "again, restart its nodes with 'raftariumctl cluster rewind --restart'"),
             {seconds(past.cutoff->atNs), cutoffText(past.cutoff->reason)}});
    return std::nullopt;
}

}  // namespace raftarium::control
