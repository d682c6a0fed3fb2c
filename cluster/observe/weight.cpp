// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/weight.h"

#include <variant>

namespace raftarium::observe {

namespace {

struct WeightVisitor {
    Weight operator()(const RoleChanged&) const { return Weight::meaningful; }
    Weight operator()(const TermChanged&) const { return Weight::meaningful; }
    Weight operator()(const VoteCast&) const { return Weight::meaningful; }
    Weight operator()(const VoteTally& tally) const {
        return tally.result != TallyResult::pending ? Weight::meaningful : Weight::detail;
    }
    Weight operator()(const CommitAdvanced&) const { return Weight::meaningful; }
    Weight operator()(const Applied&) const { return Weight::meaningful; }
    Weight operator()(const ConfigurationChanged&) const { return Weight::meaningful; }
    Weight operator()(const LogTruncated&) const { return Weight::meaningful; }
    Weight operator()(const ProcessChanged&) const { return Weight::meaningful; }
    Weight operator()(const ActionTaken&) const { return Weight::meaningful; }
    Weight operator()(const Lifecycle&) const { return Weight::meaningful; }
    Weight operator()(const FaultsChanged&) const { return Weight::meaningful; }
    Weight operator()(const PaceChanged&) const { return Weight::meaningful; }
    Weight operator()(const DiskChanged&) const { return Weight::meaningful; }
    Weight operator()(const Holds&) const { return Weight::meaningful; }
    Weight operator()(const Shared<ClientStatus>&) const { return Weight::message; }
    Weight operator()(const KeyRead&) const { return Weight::message; }
    Weight operator()(const AlarmChanged&) const { return Weight::meaningful; }
    Weight operator()(const Compacted&) const { return Weight::meaningful; }
    Weight operator()(const SnapshotProgress&) const { return Weight::meaningful; }
    Weight operator()(const MessageSent&) const { return Weight::message; }
    Weight operator()(const MessageReceived&) const { return Weight::message; }
    Weight operator()(const MessageDropped&) const { return Weight::message; }
    Weight operator()(const MessageDelayed&) const { return Weight::message; }
    Weight operator()(const ClientRequest&) const { return Weight::message; }
    template <typename T>
    Weight operator()(const T&) const {
        return Weight::detail;
    }
};

}  // namespace

Weight weightOf(const Event& event) { return std::visit(WeightVisitor{}, event.kind); }

}  // namespace raftarium::observe
