// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/keys/restore_plan.h"

#include "cluster/control/store/import_keys.h"

#include <algorithm>

namespace raftarium::keys {

base::Result<RestorePlan> RestorePlan::prepare(client::EtcdClient& client, const inspect::ChangeSet& set,
                                               const std::vector<std::uint32_t>& selected,
                                               const inspect::ProgressCallback& progress) {
    using Kind = Step::Kind;
    if (selected.size() > kMaxKeys)
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("History", "cannot preview more than {0} keys; select fewer, or export and import them"),
             {kMaxKeys}});
    RestorePlan plan;
    for (const std::uint32_t position : selected) {
        if (progress && !progress({inspect::LoadPhase::readingDatabase, plan.steps.size(), selected.size()}))
            return inspect::loadCanceled();
        const inspect::KeyChange& change = set.changes[position];
        Step& step = plan.steps.emplace_back();
        step.write.key = change.key;
        const auto now = client.range(step.write.key);
        if (!now) return now.error();
        const bool exists = !now->kvs.empty();
        step.write.modRevision = exists ? now->kvs.front().modRevision : 0;
        if (change.kind == inspect::KeyChange::Kind::added) {
            step.kind = exists ? Kind::remove : Kind::unchanged;
        } else if (!change.recovered || change.recovered == change.after) {
            step.kind = Kind::unknownValue;
        } else {
            auto value = set.older->value(*change.recovered);
            if (!value) return value.error();
            step.kind = !exists ? Kind::create : now->kvs.front().value == *value ? Kind::unchanged : Kind::overwrite;
            step.losesLease = !exists && set.older->lease(*change.recovered) != 0;
            step.terminating = inspect::isTerminating(*value);
            step.write.value = std::move(*value);
            step.write.keepsLease = exists;
        }
        if (step.writes() && (exists ? now->kvs.front().modRevision > set.to : !change.isDeletion()))
            step.kind = Kind::conflict;
    }
    return plan;
}

base::Result<std::size_t> RestorePlan::apply(const client::ClientOptions& servers,
                                             const inspect::ProgressCallback& progress) const {
    client::KeyWriter writer(servers);
    base::Status status;
    const auto total = static_cast<std::size_t>(std::ranges::count_if(steps, &Step::writes));
    for (const Step& step : steps) {
        if (!status || !step.writes()) continue;
        if (progress && !progress({inspect::LoadPhase::readingDatabase, writer.written(), total}))
            return control::stoppedByHand(writer, total);
        status = writer.add(step.write);
    }
    if (status) status = writer.finish();
    if (!status) return control::stoppedAt(writer, total, status.error());
    return writer.written();
}

}  // namespace raftarium::keys
