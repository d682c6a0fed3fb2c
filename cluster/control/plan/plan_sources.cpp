// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/plan/plan_sources.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/store/key_file.h"
#include "cluster/control/store/key_spans.h"
#include "cluster/control/store/name_examples.h"

#include <algorithm>

namespace raftarium::control {
namespace {

std::string shortKeyText(std::string_view key) {
    constexpr std::size_t kMaxBytes = 80;
    return base::byteTextEnds(key, kMaxBytes);
}

base::Error invalidCopy(base::Text text) { return base::sayError(base::Errc::invalidArgument, std::move(text)); }

base::Status checkCopyRequest(const CopyRequest& request) {
    if (!request.prefix && (request.from.empty() || request.to.empty()))
        return invalidCopy({RAFTARIUM_TEXT("Plan", "a key cannot be empty"), {}});
    if (request.move && (request.revision != 0 || request.toOtherCluster))
        return invalidCopy({RAFTARIUM_TEXT("Plan", "only current keys can be moved, and only within a cluster"), {}});
    if (request.toOtherCluster) return {};
    if (request.from == request.to)
        return invalidCopy({RAFTARIUM_TEXT("Plan", "the source and the target are the same"), {}});
    if (request.move && request.prefix && request.only.empty() && request.to.starts_with(request.from))
        return invalidCopy(
            {RAFTARIUM_TEXT("Plan",
                            "cannot move \"{0}\" to \"{1}\", because the target is inside the source. Choose a "
                            "target that does not start with \"{0}\""),
             {shortKeyText(request.from), shortKeyText(request.to)}});
    return {};
}

WriteStep stepOfStoredKey(client::KeyValue&& stored) {
    WriteStep step{std::move(stored.key)};
    step.wanted.value = std::move(stored.value);
    step.sourceRevision = stored.modRevision;
    step.lease = stored.lease;
    return step;
}

WriteStep stepOfImportedKey(StoredKey&& stored) {
    WriteStep step{std::move(stored.key)};
    step.lease = stored.hadLease ? 1 : 0;
    step.valueUnknown = stored.valueUnknown;
    if (!stored.valueUnknown) step.wanted.value = std::move(stored.value);
    step.mayBeUnknown = stored.mayBeUnlisted;
    for (std::string& value : stored.otherValues) step.others.push_back({std::move(value)});
    if (stored.mayBeDeleted) step.others.emplace_back();
    return step;
}

// All pages are read at the first page's revision, which can be compacted meanwhile. If the caller wants the latest
// keys, the read then starts again, after `reset` has dropped the keys that were visited.
base::Status visitKeysWithRestarts(const client::RangeReader& source, const std::vector<KeySet>& sets,
                                   const client::RangeOptions& options, const client::KeyVisitor& visit,
                                   const std::function<void()>& reset, const Progress& progress) {
    constexpr int kMaxAttempts = 3;
    for (int attempt = 1;; ++attempt) {
        base::Status read = visitKeys(source, sets, options, visit, progress);
        if (read || options.revision != 0 || attempt == kMaxAttempts ||
            !isApiError(read.error(), base::ApiError::compacted))
            return read;
        reset();
    }
}

}  // namespace

base::Error previewCanceled() {
    return base::sayError(base::Errc::aborted, {RAFTARIUM_TEXT("Control", "stopped before anything was written"), {}});
}

client::RangeReader clusterReader(const client::ClientOptions& servers, bool serializable) {
    return [etcd = std::shared_ptr(client::EtcdClient::create(servers)), serializable](const std::string& key,
                                                                                       client::RangeOptions options) {
        options.serializable = serializable;
        return etcd->range(key, options);
    };
}

base::Status visitKeys(const client::RangeReader& source, const std::vector<KeySet>& sets, client::RangeOptions options,
                       const client::KeyVisitor& visit, const Progress& progress) {
    std::int64_t visited = 0;
    for (const client::KeySpan& span : spansOf(sets)) {
        options.rangeEnd = span.rangeEnd;
        const auto revision = client::visitRange(source, span.key, options, [&](client::KeyValue&& stored) {
            return progress && !progress(++visited, 0) ? previewCanceled() : visit(std::move(stored));
        });
        if (!revision) return revision.error();
        options.revision = *revision;
    }
    return {};
}

base::Result<WritePlan> planImport(const std::string& file) {
    auto read = readKeyFile(file);
    if (!read) return read.error();
    std::vector<StoredKey>& keys = read->keys;
    WritePlan plan;
    plan.format = std::move(read->format);
    plan.notes = std::move(read->notes);
    plan.doubts = std::move(read->doubts);
    if (!std::ranges::is_sorted(keys, {}, &StoredKey::key)) std::ranges::stable_sort(keys, {}, &StoredKey::key);
    plan.steps.reserve(keys.size());
    NameExamples repeated, deleted, omitted;
    for (std::size_t i = 0; i < keys.size(); ++i) {
        StoredKey& key = keys[i];
        if (i + 1 < keys.size() && keys[i + 1].key == key.key) {
            repeated.add(key.key);
        } else if (key.deleted) {
            deleted.add(key.key);
        } else {
            if (key.valueOmitted && !key.valueUnknown) omitted.add(key.key);
            plan.steps.push_back(stepOfImportedKey(std::move(key)));
        }
    }
    if (plan.steps.empty())
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Plan", "{0} marks all of its keys as deleted, so there is nothing to import"), {file}});
    plan.valuesOmitted = omitted.count() > 0;
    if (plan.valuesOmitted)
        plan.doubts.push_back({RAFTARIUM_TEXT("Plan",
                                              "These keys have no value in the file, so either they are empty, or they "
                                              "were exported with --keys-only: {0}."),
                               {omitted.text()}});
    if (repeated.count() > 0)
        plan.notes.push_back(
            {RAFTARIUM_TEXT("Plan",
                            "These keys appear more than once in the file, and the last value of each is used: {0}."),
             {repeated.text()}});
    if (deleted.count() > 0)
        plan.notes.push_back(
            {RAFTARIUM_TEXT("Plan", "These keys are left out, because the file marks them as deleted: {0}."),
             {deleted.text()}});
    return plan;
}

void noteNeighbors(WritePlan& plan, const std::string& prefix) {
    if (prefix.empty() || prefix.ends_with('/')) return;
    NameExamples neighbors;
    for (const WriteStep& step : plan.steps) {
        const std::string_view key = step.sourceKey.empty() ? step.key : step.sourceKey;
        if (key.size() <= prefix.size() || key[prefix.size()] == '/') continue;
        // A large folder is named once, so that it does not hide the other neighbors.
        const std::size_t slash = key.find('/', prefix.size());
        neighbors.add(slash == std::string_view::npos ? key : key.substr(0, slash + 1));
    }
    // A prefix such as "user:" ends in a separator of its own.
    const bool endsInSeparator = std::string_view(":.-_|").find(prefix.back()) != std::string_view::npos;
    if (neighbors.count() == 0 || (endsInSeparator && neighbors.count() == plan.steps.size())) return;
    plan.notes.push_back({RAFTARIUM_TEXT("Plan",
                                         "The prefix \"{0}\" does not end in a slash, so it also matches {1}, which "
                                         "adds {2} of the keys. To leave them out, use \"{0}/\"."),
                          {shortKeyText(prefix), neighbors.text(), neighbors.count()}});
}

base::Result<WritePlan> planCopy(const client::RangeReader& source, const CopyRequest& request,
                                 const Progress& progress) {
    if (auto valid = checkCopyRequest(request); !valid) return valid.error();
    WritePlan plan{request.move ? WritePlan::Operation::move : WritePlan::Operation::copy};
    std::vector<KeySet> sets = request.only;
    if (sets.empty()) sets.push_back({request.from, request.prefix});
    // A copy of a/ to a/backup/ leaves a/backup/ out. Otherwise, each repetition would nest one level deeper.
    const bool skipsTarget = !request.move && !request.toOtherCluster && request.to.starts_with(request.from) &&
                             request.prefix && selects(sets, request.to);
    const auto isSource = [&](const std::string& key) {
        return key.starts_with(request.from) && selects(sets, key) && !(skipsTarget && key.starts_with(request.to));
    };
    std::size_t leftOut = 0;
    const auto add = [&](client::KeyValue&& stored) -> base::Status {
        if (!isSource(stored.key)) {
            ++leftOut;
            return {};
        }
        WriteStep& step = plan.steps.emplace_back(stepOfStoredKey(std::move(stored)));
        step.sourceKey = std::exchange(step.key, request.to + step.key.substr(request.from.size()));
        if (step.key.empty())
            return invalidCopy(
                {RAFTARIUM_TEXT("Plan", "the key \"{0}\" would get an empty name"), {shortKeyText(step.sourceKey)}});
        if (request.toOtherCluster || !isSource(step.key)) return {};
        return invalidCopy({RAFTARIUM_TEXT("Plan",
                                           "\"{0}\" would become \"{1}\", which is inside the source. Choose another "
                                           "target"),
                            {shortKeyText(step.sourceKey), shortKeyText(step.key)}});
    };
    client::RangeOptions options;
    options.revision = request.revision;
    const auto reset = [&] {
        plan.steps.clear();
        leftOut = 0;
    };
    if (auto read = visitKeysWithRestarts(source, sets, options, add, reset, progress); !read) return read.error();
    if (plan.steps.empty() && leftOut > 0)
        return base::sayError(base::Errc::notFound,
                              {RAFTARIUM_TEXT("Plan", "all keys that start with \"{0}\" are already inside the target"),
                               {shortKeyText(request.from)}});
    if (plan.steps.empty())
        return base::sayError(base::Errc::notFound,
                              {request.prefix ? RAFTARIUM_TEXT("Plan", "no key starts with \"{0}\"")
                                              : RAFTARIUM_TEXT("Plan", "the key \"{0}\" does not exist"),
                               {shortKeyText(request.from)}});
    noteNeighbors(plan, request.from);
    if (!request.from.empty() && !request.to.empty() && request.from.ends_with('/') != request.to.ends_with('/'))
        plan.notes.push_back({RAFTARIUM_TEXT("Plan", "Only \"{0}\" ends in a slash, so \"{1}\" becomes \"{2}\"."),
                              {shortKeyText(request.from.ends_with('/') ? request.from : request.to),
                               shortKeyText(plan.steps.front().sourceKey), shortKeyText(plan.steps.front().key)}});
    if (leftOut > 0)
        plan.notes.push_back(
            {RAFTARIUM_TEXT("Plan", "Keys that are already inside the target are not copied: {0}."), {leftOut}});
    return plan;
}

base::Result<WritePlan> planRestore(const client::RangeReader& source, const std::vector<KeySet>& sets,
                                    std::int64_t revision, const Progress& progress) {
    WritePlan plan{WritePlan::Operation::restore};
    client::RangeOptions options;
    options.revision = revision;
    const auto add = [&plan](client::KeyValue&& stored) {
        plan.steps.push_back(stepOfStoredKey(std::move(stored)));
        return base::Status();
    };
    const auto reset = [&plan] { plan.steps.clear(); };
    if (auto read = visitKeysWithRestarts(source, sets, options, add, reset, progress); !read) return read.error();
    return plan;
}

base::Status planRemovals(WritePlan& plan, const client::RangeReader& target, const std::vector<KeySet>& sets,
                          const Progress& progress) {
    std::vector<WriteStep> removals;
    client::RangeOptions options;
    options.keysOnly = true;
    const auto add = [&](client::KeyValue&& stored) {
        if (!std::ranges::binary_search(plan.steps, stored.key, {}, &WriteStep::key))
            removals.push_back({std::move(stored.key)});
        return base::Status();
    };
    const auto reset = [&removals] { removals.clear(); };
    if (auto read = visitKeysWithRestarts(target, sets, options, add, reset, progress); !read) return read;
    std::ranges::move(removals, std::back_inserter(plan.steps));
    plan.sortSteps();
    return {};
}

}  // namespace raftarium::control
