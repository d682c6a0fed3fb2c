// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/laboratory/clients.h"

#include <algorithm>
#include <utility>

namespace raftarium::laboratory {

namespace {

control::ClientRequest requestTo(const std::string& node, control::ClientRequest::Verb verb, const std::string& key) {
    control::ClientRequest request;
    request.verb = verb;
    request.node = node;
    request.key = key;
    request.useLogin = true;
    return request;
}

}  // namespace

Clients::~Clients() {
    for (std::thread& thread : m_threads) thread.join();
}

template <typename Call>
void Clients::begin(const std::string& node, Call call) {
    {
        const std::lock_guard lock(m_shared->mutex);
        ++m_shared->waiting[node];
    }
    m_threads.emplace_back([shared = m_shared, node, call = std::move(call)] {
        base::Text answer = call();
        const std::lock_guard lock(shared->mutex);
        --shared->waiting[node];
        if (*answer.pattern.source != '\0') shared->answers.push_back(std::move(answer));
    });
}

void Clients::write(const std::string& node, const std::string& key, const std::string& value, std::size_t bytes) {
    control::ClientRequest request = requestTo(node, control::ClientRequest::Verb::put, key);
    request.value = value;
    request.value.resize(std::max(value.size(), bytes), '.');
    begin(node, [this, node, key, value, request = std::move(request)]() -> base::Text {
        if (!m_named.send(request, m_timeoutMs)) return {};
        return {RAFTARIUM_TEXT("Schedule", "The client’s write {1} = {2} is acknowledged"), {node, key, value}};
    });
}

void Clients::read(const std::string& node, const std::string& key) {
    begin(node, [this, node, key]() -> base::Text {
        const auto found = m_named.send(requestTo(node, control::ClientRequest::Verb::get, key), m_timeoutMs);
        if (!found) return {};
        if (found->modRevision == 0)
            return {RAFTARIUM_TEXT("Schedule", "{0} responds that {1} does not exist"), {node, key}};
        std::string value = std::get<std::string>(found->value);
        value.resize(std::min(value.find(".."), value.size()));  // strip the padding
        return {RAFTARIUM_TEXT("Schedule", "{0} returns {1} = {2}"), {node, key, value}};
    });
}

void Clients::hide() {
    for (const char* name : control::kClientNames) m_named.remove(name);
}

std::size_t Clients::waiting(const std::string& node) const {
    const std::lock_guard lock(m_shared->mutex);
    const auto found = m_shared->waiting.find(node);
    return found == m_shared->waiting.end() ? 0 : found->second;
}

std::vector<base::Text> Clients::takeAnswers() {
    const std::lock_guard lock(m_shared->mutex);
    // Sort the responses, because the order in which the threads finish is arbitrary.
    std::sort(m_shared->answers.begin(), m_shared->answers.end(),
              [](const base::Text& a, const base::Text& b) { return a.english() > b.english(); });
    return std::exchange(m_shared->answers, {});
}

}  // namespace raftarium::laboratory
