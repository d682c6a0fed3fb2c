// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/lockstep/request_queue.h"

#include "cluster/common/base/api_error.h"

#include <algorithm>

namespace raftarium::node {

void RequestQueue::add(Request request) {
    const auto found = m_replayed.find({request.input.kind, request.input.appKey});
    if (found == m_replayed.end()) return m_waiting.push_back(std::move(request));
    Replayed& replayed = *found->second;
    if (std::exchange(replayed.isClaimed, true))
        return request.fail(base::makeError(base::ApiError::timeout));  // this client cannot learn the outcome
    if (replayed.result) return request.done(std::move(*replayed.result));
    replayed.client = std::move(request.done);
    if (request.input.kind == ClientInput::Kind::propose) m_originalIds[request.input.id] = replayed.id;
}

std::uint64_t RequestQueue::originalIdOf(std::uint64_t requestId) const {
    const auto found = m_originalIds.find(requestId);
    return found == m_originalIds.end() ? requestId : found->second;
}

RequestQueue::Request RequestQueue::replay(const ClientInput& input) {
    if (input.kind == ClientInput::Kind::renewLease) return {input, {}, [](const base::Result<std::int64_t>&) {}};
    const auto replayed = std::make_shared<Replayed>();
    replayed->id = input.id;
    if (input.appKey != 0) m_replayed[{input.kind, input.appKey}] = replayed;
    return {input, [replayed](base::Result<Applied> result) {
                if (replayed->client)
                    std::exchange(replayed->client, nullptr)(std::move(result));
                else
                    replayed->result.emplace(std::move(result));
            }};
}

std::vector<ClientInput> RequestQueue::admit(const std::vector<ClientInput>& replayed) {
    for (const ClientInput& input : replayed) m_admitted.push_back(replay(input));
    if (!replayed.empty()) return replayed;

    // A batch must fit into one gRPC message. The rest is admitted at the next instant.
    constexpr std::size_t kMaxBatchBytes = 1 << 20, kBytesPerRequest = 64;
    std::vector<ClientInput> inputs;
    std::size_t bytes = 0;
    for (Request& request : m_waiting) {
        bytes += request.input.payload.size() + kBytesPerRequest;
        if (!inputs.empty() && bytes > kMaxBatchBytes) break;
        inputs.push_back(request.input);
        m_admitted.push_back(std::move(request));
    }
    m_waiting.erase(m_waiting.begin(), m_waiting.begin() + std::ssize(inputs));
    return inputs;
}

std::vector<RequestQueue::Request> RequestQueue::takeAll() {
    std::vector<Request> all = takeAdmitted();
    std::ranges::move(m_waiting, std::back_inserter(all));
    m_waiting.clear();
    return all;
}

}  // namespace raftarium::node
