// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/laboratory/clients.h"

#include "cluster/client/etcd_client.h"

#include <algorithm>
#include <utility>

namespace raftarium::laboratory {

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

void Clients::write(const std::string& node, client::ClientOptions options, const std::string& key,
                    const std::string& value, std::size_t bytes) {
    std::string whole = value;
    whole.resize(std::max(whole.size(), bytes), '.');
    begin(node, [node, options = std::move(options), key, value, whole = std::move(whole)]() -> base::Text {
        if (!client::EtcdClient::create(options)->put(key, whole)) return {};
        return {RAFTARIUM_TEXT("Schedule", "The client’s write {1} = {2} is acknowledged"), {node, key, value}};
    });
}

void Clients::read(const std::string& node, client::ClientOptions options, const std::string& key) {
    begin(node, [node, options = std::move(options), key]() -> base::Text {
        const auto found = client::EtcdClient::create(options)->range(key);
        if (!found) return {};
        if (found->kvs.empty())
            return {RAFTARIUM_TEXT("Schedule", "{0} responds that {1} does not exist"), {node, key}};
        std::string value = found->kvs.front().value;
        value.resize(std::min(value.find(".."), value.size()));  // strip the padding
        return {RAFTARIUM_TEXT("Schedule", "{0} returns {1} = {2}"), {node, key, value}};
    });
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
