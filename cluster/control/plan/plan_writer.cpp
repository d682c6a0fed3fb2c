// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/plan/plan_writer.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/audit.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/txn.h"
#include "cluster/control/plan/plan_audit.h"
#include "cluster/control/plan/plan_comparison.h"
#include "cluster/control/spec/paths.h"

#include <algorithm>
#include <atomic>
#include <deque>
#include <ranges>

namespace raftarium::control {
namespace {

constexpr std::size_t kKeyBytesInError = 60;

std::size_t storedBytesOf(const WriteStep& step) {
    const std::optional<std::string>& value = step.chosenState().value;
    return step.key.size() + (value ? value->size() : 0);
}

// A key appears in the comparison, in the write, and in the read that explains a failure.
std::size_t requestBytesOf(const WriteStep& step) {
    constexpr std::size_t kEncodingBytes = 32;
    return kEncodingBytes + storedBytesOf(step) + 2 * step.key.size() + 3 * step.sourceKey.size();
}

// After any other error, the transaction may have been applied. That includes NOSPACE, which etcd also returns for the
// write that exceeded the quota.
bool provesRejection(const base::Error& error) {
    using enum base::ApiError;
    const auto is = [&error](base::ApiError each) { return isApiError(error, each); };
    return client::isTooLarge(error) ||
           std::ranges::any_of(std::array{permissionDenied, userEmpty, authFailed, invalidAuthToken, authOldRevision,
                                          leaseNotFound, tooManyRequests, notSupportedForLearner, noLeader},
                               is);
}

class PlanWriter {
public:
    PlanWriter(WritePlan& plan, const client::ClientOptions& servers, OnConflict onConflict)
        : m_plan(plan), m_servers(servers), m_onConflict(onConflict) {
        client::ClientOptions options = servers;
        options.onSend = [this] { m_sent = true; };
        m_client = client::TxnClient::create(options);
        for (WriteStep& step : plan.steps)
            if (isWritten(plan.kindOf(step))) m_queue.push_back(&step);
        sendLargestFirst();
    }

    WriteResult run(const Progress& progress) {
        const std::int64_t total = std::ssize(m_queue);
        if (total > 0) m_result.status = checkCluster();
        while (m_result.status && !m_queue.empty()) {
            m_result.canceled = progress && !progress(total - std::ssize(m_queue), total);
            m_result.status = m_result.canceled ? base::sayError(base::Errc::aborted,
                                                                 {RAFTARIUM_TEXT("Plan", "stopped by the user"), {}})
                                                : send(takeBatch());
        }
        return m_result;
    }

private:
    using Batch = std::vector<WriteStep*>;

    bool moves() const { return m_plan.operation == WritePlan::Operation::move; }

    // A client cannot read --max-request-bytes. If the largest key goes first and is too large, nothing is written.
    void sendLargestFirst() {
        constexpr std::size_t kSmallBytes = 1 << 10;  // such keys stay in key order
        const auto largest =
            std::ranges::max_element(m_queue, {}, [](WriteStep* step) { return requestBytesOf(*step); });
        if (largest != m_queue.end() && requestBytesOf(**largest) > kSmallBytes)
            std::rotate(m_queue.begin(), largest, largest + 1);
    }

    // A tunnel may lead elsewhere by now, and "this key does not exist" would be true there too.
    base::Status checkCluster() {
        if (m_plan.clusterId == 0) return {};
        client::RangeOptions options;
        options.countOnly = options.serializable = true;
        const auto response = m_client->run({{}, {client::TxnGet{m_queue.front()->key, options}}, {}});
        if (!response) return response.error();
        if (response->header.clusterId == m_plan.clusterId) return {};
        return base::sayError(
            base::Errc::aborted,
            {RAFTARIUM_TEXT("Plan", "the address now leads to another cluster than in the preview"), {}});
    }

    Batch takeBatch() {
        Batch batch;
        for (std::size_t bytes = 0; !m_queue.empty() && batch.size() < m_maxSteps; m_queue.pop_front()) {
            bytes += requestBytesOf(*m_queue.front());
            if (!batch.empty() && bytes > m_maxBytes) break;
            batch.push_back(m_queue.front());
        }
        return batch;
    }

    client::Txn transactionOf(const Batch& batch) const {
        client::Txn txn;
        const auto guard = [&txn](const std::string& key, std::int64_t modRevision) {
            txn.compares.push_back(
                {key, client::TxnCompare::Target::modified, client::TxnCompare::Result::equal, modRevision, {}});
            client::RangeOptions options;
            options.keysOnly = true;
            txn.failure.emplace_back(client::TxnGet{key, options});
        };
        for (const WriteStep* step : batch) {
            if (step->modRevision) guard(step->key, *step->modRevision);
            client::PutOptions put;
            put.lease = moves() ? step->lease : 0;
            put.ignoreLease = m_plan.operation == WritePlan::Operation::restore && step->targetHasLease;
            if (const std::optional<std::string>& value = step->chosenState().value)
                txn.success.emplace_back(client::TxnPut{step->key, *value, put});
            else
                txn.success.emplace_back(client::TxnDelete{step->key, {}});
            if (!moves()) continue;
            guard(step->sourceKey, step->sourceRevision);
            txn.success.emplace_back(client::TxnDelete{step->sourceKey, {}});
        }
        return txn;
    }

    base::Status send(Batch batch) {
        const client::Txn txn = transactionOf(batch);
        if (moves()) RAFTARIUM_AUDIT(auditMoveOrder(batch, txn));
        m_sent = false;
        const auto response = m_client->run(txn);
        if (!response) return handleError(batch, response.error());
        m_result.revision = response->header.revision;
        if (response->succeeded) {
            for (WriteStep* step : batch) step->outcome = WriteOutcome::written;
            return {};
        }
        // The response has a read for each comparison. The steps whose comparisons all held are sent again.
        const std::size_t guardsPerStep = txn.compares.size() / batch.size();
        for (std::size_t i = 0; i < txn.compares.size(); ++i) {
            const std::vector<client::KeyValue>& found = std::get<client::RangeResult>(response->responses[i]).kvs;
            if ((found.empty() ? 0 : found.front().modRevision) != txn.compares[i].number)
                batch[i / guardsPerStep]->outcome = WriteOutcome::conflict;
        }
        const auto conflicts =
            std::erase_if(batch, [](WriteStep* step) { return step->outcome == WriteOutcome::conflict; });
        if (conflicts == 0 || m_onConflict == OnConflict::stop)
            return base::sayError(base::Errc::aborted,
                                  {RAFTARIUM_TEXT("Client", "a key was changed by another client"), {}});
        m_queue.insert(m_queue.begin(), batch.begin(), batch.end());
        return {};
    }

    base::Status handleError(const Batch& batch, const base::Error& error) {
        if (client::isTooLarge(error)) return retrySmaller(batch, error);
        if (isApiError(error, base::ApiError::permissionDenied) && !m_servers.credentials.readOnly)
            return base::sayError(
                error.code,
                {RAFTARIUM_TEXT(
                     "Plan",
                     "permission denied: this user cannot write \"{0}\", or another key in the same transaction"),
                 {base::byteTextEnds(batch.front()->key, kKeyBytesInError)}});
        if (!m_sent || m_servers.credentials.readOnly || provesRejection(error)) return error;
        const WriteOutcome outcome = findOutcome(batch, error);
        for (WriteStep* step : batch) step->outcome = outcome;
        return outcome == WriteOutcome::written && m_queue.empty() ? base::Status() : error;
    }

    base::Status retrySmaller(const Batch& batch, const base::Error& error) {
        const bool hasTooManyOps = isApiError(error, base::ApiError::tooManyOps);
        if (batch.size() > 1) {
            std::size_t bytes = 0;
            for (const WriteStep* step : batch) bytes += requestBytesOf(*step);
            if (hasTooManyOps)
                m_maxSteps = batch.size() / 2;
            else
                m_maxBytes = bytes / 2;
            m_queue.insert(m_queue.begin(), batch.begin(), batch.end());
            return {};
        }
        if (hasTooManyOps)
            return base::sayError(
                error.code,
                {RAFTARIUM_TEXT("Plan",
                                "a move needs two operations in one transaction. Raise the cluster's --max-txn-ops"),
                 {}});
        return base::sayError(
            error.code,
            {RAFTARIUM_TEXT("Plan",
                            "the request containing the key \"{0}\" is too large (the key and its value take {1} "
                            "bytes). Leave the key out, or raise --max-request-bytes. The cluster reported: {2}"),
             {base::byteTextBegin(batch.front()->key, kKeyBytesInError), storedBytesOf(*batch.front()),
              textOf(error)}});
    }

    // Reads the keys again after a lost response. The transaction was applied if every key has its new state, all from
    // one revision. Old values prove the opposite only if the cluster did respond, because a request that timed out may
    // still be committed.
    WriteOutcome findOutcome(const Batch& batch, const base::Error& error) {
        if (!batch.front()->modRevision) return WriteOutcome::unknown;
        WritePlan now;  // its source revisions are the mod revisions that the transaction compared
        for (const WriteStep* step : batch) {
            now.steps.push_back(
                {.key = step->key, .wanted = step->chosenState(), .sourceRevision = *step->modRevision});
            if (moves()) now.steps.push_back({.key = step->sourceKey, .sourceRevision = step->sourceRevision});
        }
        now.sortSteps();
        if (!compareWithCluster(now, m_servers, false) || (m_plan.clusterId != 0 && now.clusterId != m_plan.clusterId))
            return WriteOutcome::unknown;
        bool untouched = true, applied = true;
        std::int64_t revision = 0;
        for (const WriteStep& step : now.steps) {
            const std::int64_t modRevision = step.modRevision.value_or(0);
            if (revision == 0) revision = modRevision;
            untouched = untouched && modRevision == step.sourceRevision;
            applied = applied && modRevision != step.sourceRevision && step.wanted.isCurrent &&
                      (modRevision == 0 || modRevision == revision);
        }
        if (applied) {
            m_result.revision = std::max(m_result.revision, revision);
            return WriteOutcome::written;
        }
        return untouched && isApiError(error, base::ApiError::noSpace) ? WriteOutcome::notWritten
                                                                       : WriteOutcome::unknown;
    }

    WritePlan& m_plan;
    const client::ClientOptions& m_servers;
    const OnConflict m_onConflict;
    std::unique_ptr<client::TxnClient> m_client;
    std::deque<WriteStep*> m_queue;  // either all steps have a mod revision, or none has
    std::size_t m_maxSteps = client::kMaxTxnOperations / (moves() ? 2 : 1);
    std::size_t m_maxBytes = 1 << 20;  // etcd's default limit is 1.5 MiB
    std::atomic<bool> m_sent = false;
    WriteResult m_result;
};

}  // namespace

// The output of --keys-only looks the same as keys with empty values, so the user may ignore that doubt, but not to
// erase a value. If a part of a file looks like that, none of the file's empty values is trusted.
base::Status checkWritable(const WritePlan& plan) {
    if (!plan.doubts.empty() && !plan.ignoresDoubts) {
        base::Text reasons = plan.doubts.front();
        for (const base::Text& doubt : plan.doubts | std::views::drop(1)) reasons = {{"", "{0} {1}"}, {reasons, doubt}};
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Plan", "the source is doubtful or incomplete, so nothing is written. {0}"), {reasons}});
    }
    if (!plan.valuesOmitted) return {};
    for (const WriteStep& step : plan.steps)
        if (step.modRevision && plan.kindOf(step) == WriteKind::overwrite && step.chosenState().value == "")
            return base::sayError(base::Errc::invalidArgument,
                                  {RAFTARIUM_TEXT("Plan",
                                                  "all or part of the file has no values and would erase the value of "
                                                  "\"{0}\". Export the keys again without --keys-only"),
                                   {base::byteTextBegin(step.key, kKeyBytesInError)}});
    return {};
}

WriteResult writePlan(WritePlan& plan, const client::ClientOptions& servers, const Progress& progress,
                      OnConflict onConflict) {
    if (auto writable = checkWritable(plan); !writable) return {writable};
    RAFTARIUM_AUDIT(auditPlanSteps(plan));
    WriteResult result = PlanWriter(plan, servers, onConflict).run(progress);
    if (result.status) RAFTARIUM_AUDIT(auditFinalCounts(plan.counts(), plan.steps.size()));
    return result;
}

base::Status checkRequestSize(const WritePlan& plan, const client::ClientOptions& servers) {
    constexpr std::size_t kDefaultLimitBytes = 3 << 19, kGrpcAllowanceBytes = 512 << 10;
    const auto bytesOf = [&plan](const WriteStep& step) {
        const auto& value = step.chosenState().value;
        return value && isWritten(plan.kindOf(step)) ? step.key.size() + value->size() : 0;
    };
    const auto largest = std::ranges::max_element(plan.steps, {}, bytesOf);
    if (largest == plan.steps.end() || bytesOf(*largest) < kDefaultLimitBytes) return {};
    // etcd does not report --max-request-bytes, but rejects even a read that exceeds it by the allowance.
    client::RangeOptions options;
    options.serializable = options.countOnly = true;
    const auto read =
        client::EtcdClient::create(servers)->range(std::string(bytesOf(*largest) + kGrpcAllowanceBytes, 'x'), options);
    if (read || !client::isTooLarge(read.error())) return {};
    return base::sayError(base::Errc::invalidArgument,
                          {RAFTARIUM_TEXT("Plan",
                                          "the key \"{0}\" and its value take {1} bytes, which is too large for the "
                                          "cluster. Leave the key out, or raise --max-request-bytes"),
                           {base::byteTextBegin(largest->key, kKeyBytesInError), bytesOf(*largest)}});
}

}  // namespace raftarium::control
