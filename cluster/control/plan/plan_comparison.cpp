// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/plan/plan_comparison.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/audit.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/txn.h"
#include "cluster/control/plan/plan_audit.h"
#include "cluster/control/plan/plan_sources.h"

#include <algorithm>

namespace raftarium::control {
namespace {

class PlanComparison {
public:
    PlanComparison(WritePlan& plan, const client::ClientOptions& servers, bool serializable)
        : m_plan(plan), m_servers(servers), m_serializable(serializable) {
        if (plan.steps.size() <= m_namesPerRequest) m_byNameUntil = plan.steps.size();
    }

    base::Status run(const Progress& progress) {
        while (m_next < m_plan.steps.size()) {
            if (progress && !progress(static_cast<std::int64_t>(m_next), std::ssize(m_plan.steps)))
                return previewCanceled();
            if (auto read = m_next < m_byNameUntil ? readByName() : readRange(); !read) return read;
        }
        return {};
    }

private:
    // One request reads the range between the next keys. If most of that range is other keys, or the user may not read
    // it, the following keys are read by name instead.
    base::Status readRange() {
        constexpr std::size_t kMaxKeysReadPerStep = 4;
        const std::size_t first = m_next;
        const std::size_t end = std::min(m_plan.steps.size(), first + std::size_t{client::kRangePageKeys});
        client::RangeOptions options;
        options.rangeEnd = m_plan.steps[end - 1].key + '\0';
        options.limit = m_pageKeys;
        const auto page = readFromNextKey(options);
        if (!page) {
            m_byNameUntil = end;
            return isApiError(page.error(), base::ApiError::permissionDenied) ? base::Status() : page.error();
        }
        for (const client::KeyValue& stored : page->kvs) {
            while (m_next < end && m_plan.steps[m_next].key < stored.key) compareNext(nullptr);
            if (m_next < end && m_plan.steps[m_next].key == stored.key) compareNext(&stored);
        }
        while (!page->more && m_next < end) compareNext(nullptr);
        if (page->kvs.size() > kMaxKeysReadPerStep * (m_next - first)) m_byNameUntil = end;
        m_pageKeys = client::nextPageKeys(*page);
        return {};
    }

    // If its store is over the quota, etcd 3.4 raises NOSPACE even for a transaction that only reads.
    bool raisesAlarmOnReads() const {
        const auto status = client::EtcdClient::create(m_servers)->status();
        return status && status->version.starts_with("3.4.");
    }

    base::Status readByName() {
        using enum base::ApiError;
        if (!m_transactions && m_plan.steps.size() - m_next > 1) {
            m_transactions = client::TxnClient::create(m_servers);
            if (raisesAlarmOnReads()) m_namesPerRequest = 1;
        }
        const std::size_t count = std::min(m_namesPerRequest, m_plan.steps.size() - m_next);
        if (count == 1) return readOneKey();
        client::Txn txn;
        client::RangeOptions options;
        options.serializable = m_serializable;
        for (std::size_t i = 0; i < count; ++i)
            txn.success.emplace_back(client::TxnGet{m_plan.steps[m_next + i].key, options});
        const auto response = m_transactions->run(txn);
        if (response) {
            m_plan.clusterId = response->header.clusterId;
            for (const auto& each : response->responses) {
                const std::vector<client::KeyValue>& found = std::get<client::RangeResult>(each).kvs;
                compareNext(found.empty() ? nullptr : &found.front());
            }
            return {};
        }
        const base::ApiError error = apiErrorOf(response.error());
        // Halving adapts to a low --max-txn-ops or --max-request-bytes, and finds a key that the user may not read.
        if (client::isTooLarge(response.error()) || error == permissionDenied)
            m_namesPerRequest = count / 2;
        else if (error == notSupportedForLearner || error == noSpace || (error == noLeader && m_serializable))
            m_namesPerRequest = 1;  // such a node rejects even a transaction that only reads, but serves a plain read
        else
            return response.error();
        return {};
    }

    base::Status readOneKey() {
        constexpr std::size_t kMaxKeyBytes = 80;
        const auto found = readFromNextKey({});
        if (found) {
            compareNext(found->kvs.empty() ? nullptr : &found->kvs.front());
            return {};
        }
        if (!isApiError(found.error(), base::ApiError::permissionDenied)) return found.error();
        base::Error error = base::sayError(
            found.error().code,
            {RAFTARIUM_TEXT("Plan",
                            "permission denied: this user cannot read \"{0}\". The preview needs read permission for "
                            "every key that it would write"),
             {base::byteTextEnds(m_plan.steps[m_next].key, kMaxKeyBytes)}});
        error.api = found.error().api;
        return error;
    }

    base::Result<client::RangeResult> readFromNextKey(const client::RangeOptions& options) {
        if (!m_ranges) m_ranges = clusterReader(m_servers, m_serializable);
        auto page = m_ranges(m_plan.steps[m_next].key, options);
        if (page) m_plan.clusterId = page->header.clusterId;
        return page;
    }

    void compareNext(const client::KeyValue* stored) {
        WriteStep& step = m_plan.steps[m_next++];
        const auto matches = [stored](const std::optional<std::string>& value) {
            return stored ? value == stored->value : !value;
        };
        step.modRevision = stored ? stored->modRevision : 0;
        step.targetHasLease = stored && stored->lease != 0;
        step.isReplaceable = matches(step.expected) || (!stored && !m_plan.expectsKeys);
        step.wanted.isCurrent = matches(step.wanted.value);
        step.otherCurrentValue = stored && !step.wanted.isCurrent ? std::optional(stored->value) : std::nullopt;
        for (WantedState& other : step.others) other.isCurrent = matches(other.value);
    }

    WritePlan& m_plan;
    const client::ClientOptions& m_servers;
    const bool m_serializable;
    // Each of these two signs in separately, so they are created when they are first needed.
    client::RangeReader m_ranges;
    std::unique_ptr<client::TxnClient> m_transactions;
    std::size_t m_next = 0, m_byNameUntil = 0, m_namesPerRequest = client::kMaxTxnOperations;
    std::int64_t m_pageKeys = client::kFirstPageKeys;
};

}  // namespace

base::Status compareWithCluster(WritePlan& plan, const client::ClientOptions& servers, bool serializable,
                                const Progress& progress) {
    RAFTARIUM_AUDIT(auditPlanSteps(plan));
    return PlanComparison(plan, servers, serializable).run(progress);
}

}  // namespace raftarium::control
