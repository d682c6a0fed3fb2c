// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/plan/plan_comparison.h"

#include "cluster/base/api_error.h"
#include "cluster/client/txn.h"
#include "cluster/control/plan/plan_sources.h"

#include <algorithm>

namespace raftarium::control {
namespace {

class PlanComparison {
public:
    PlanComparison(WritePlan& plan, const client::ClientOptions& servers, bool serializable)
        : m_plan(plan), m_client(client::TxnClient::create(servers)) {
        m_options.serializable = serializable;
    }

    base::Status run(const Progress& progress) {
        while (m_next < m_plan.steps.size()) {
            if (progress && !progress(static_cast<std::int64_t>(m_next), std::ssize(m_plan.steps)))
                return previewCanceled();
            const bool byName = m_next < m_byNameUntil || m_plan.steps.size() - m_next <= m_namesPerRequest;
            if (auto read = byName ? readByName() : readRange(); !read) return read;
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
        client::RangeOptions options = m_options;
        options.rangeEnd = m_plan.steps[end - 1].key + '\0';
        options.limit = m_pageKeys;
        const auto response = read({client::TxnGet{m_plan.steps[first].key, options}});
        if (!response) {
            m_byNameUntil = end;
            return isApiError(response.error(), base::ApiError::permissionDenied) ? base::Status() : response.error();
        }
        const auto& page = std::get<client::RangeResult>(response->responses.front());
        for (const client::KeyValue& stored : page.kvs) {
            while (m_next < end && m_plan.steps[m_next].key < stored.key) compareNext(nullptr);
            if (m_next < end && m_plan.steps[m_next].key == stored.key) compareNext(&stored);
        }
        while (!page.more && m_next < end) compareNext(nullptr);
        if (page.kvs.size() > kMaxKeysReadPerStep * (m_next - first)) m_byNameUntil = end;
        m_pageKeys = client::nextPageKeys(page);
        return {};
    }

    base::Status readByName() {
        std::vector<client::TxnOp> gets;
        for (std::size_t i = m_next; i < m_plan.steps.size() && gets.size() < m_namesPerRequest; ++i)
            gets.emplace_back(client::TxnGet{m_plan.steps[i].key, m_options});
        const auto response = read(std::move(gets));
        if (!response) {
            m_namesPerRequest /= 2;  // the cluster may have a low --max-txn-ops or --max-request-bytes
            return m_namesPerRequest > 0 && client::isTooLarge(response.error()) ? base::Status() : response.error();
        }
        for (const auto& each : response->responses) {
            const std::vector<client::KeyValue>& found = std::get<client::RangeResult>(each).kvs;
            compareNext(found.empty() ? nullptr : &found.front());
        }
        return {};
    }

    base::Result<client::TxnResult> read(std::vector<client::TxnOp> gets) {
        auto response = m_client->run({{}, std::move(gets), {}});
        if (response) m_plan.clusterId = response->header.clusterId;
        return response;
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
        for (WantedState& other : step.others) other.isCurrent = matches(other.value);
    }

    WritePlan& m_plan;
    const std::unique_ptr<client::TxnClient> m_client;
    client::RangeOptions m_options;
    std::size_t m_next = 0, m_byNameUntil = 0, m_namesPerRequest = client::kMaxTxnOperations;
    std::int64_t m_pageKeys = client::kFirstPageKeys;
};

}  // namespace

base::Status compareWithCluster(WritePlan& plan, const client::ClientOptions& servers, bool serializable,
                                const Progress& progress) {
    return PlanComparison(plan, servers, serializable).run(progress);
}

}  // namespace raftarium::control
