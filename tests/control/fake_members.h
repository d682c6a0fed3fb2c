// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FakeMembers implements a cluster's membership API without a server.
#pragma once

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/etcd_client.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace raftarium::control::testing {

class FakeMembers {
public:
    using List = base::Result<std::vector<client::MemberInfo>>;

    void set(std::vector<client::MemberInfo> members) {
        const std::lock_guard lock(m_mutex);
        m_members = std::move(members);
    }
    std::vector<client::MemberInfo> now() const {
        const std::lock_guard lock(m_mutex);
        return m_members;
    }
    // Queues an error for the next change. If `done` is set, the change is applied anyway.
    void answerNext(base::Error error, bool done = false) {
        const std::lock_guard lock(m_mutex);
        m_answers.push_back({std::move(error), done});
    }
    std::function<void(std::uint64_t id)> onRemoved = [](std::uint64_t) {};
    int asked() const {
        const std::lock_guard lock(m_mutex);
        return m_asked;
    }
    std::unique_ptr<client::EtcdClient> client() { return std::make_unique<Client>(*this); }

private:
    struct Planned {
        base::Error error;
        bool done = false;
    };

    template <typename Change>
    List change(const Change& make) {
        const std::lock_guard lock(m_mutex);
        ++m_asked;
        if (m_answers.empty()) return make(), m_members;
        const Planned planned = m_answers.front();
        m_answers.pop_front();
        if (planned.done) make();
        return planned.error;
    }

    class Client final : public client::EtcdClient {
    public:
        explicit Client(FakeMembers& members) : m_of(members) {}
        List memberAdd(const std::vector<std::string>& peerUrls, bool learner) override {
            return m_of.change(
                [&] { m_of.m_members.insert(m_of.m_members.begin(), {++m_of.m_lastId, "", peerUrls, {}, learner}); });
        }
        List memberRemove(std::uint64_t id) override {
            List left =
                m_of.change([&] { std::erase_if(m_of.m_members, [&](const auto& one) { return one.id == id; }); });
            if (left) m_of.onRemoved(id);
            return left;
        }
        List memberUpdate(std::uint64_t id, const std::vector<std::string>& peerUrls) override {
            return m_of.change([&] {
                for (auto& one : m_of.m_members)
                    if (one.id == id) one.peerUrls = peerUrls;
            });
        }
        List memberPromote(std::uint64_t id) override {
            return m_of.change([&] {
                for (auto& one : m_of.m_members)
                    if (one.id == id) one.learner = false;
            });
        }
        base::Result<std::pair<client::Header, std::vector<client::MemberInfo>>> members() override {
            return std::pair(client::Header(), m_of.now());
        }

        // The tests do not use these methods.
        base::Result<client::RangeResult> range(const std::string&, const client::RangeOptions&) override {
            return no();
        }
        base::Result<client::PutResult> put(const std::string&, const std::string&,
                                            const client::PutOptions&) override {
            return no();
        }
        base::Result<client::DeleteResult> remove(const std::string&, const std::string&, bool) override {
            return no();
        }
        base::Result<client::GuardedDeleteResult> removeIf(const std::string&, std::int64_t) override { return no(); }
        base::Result<client::Header> compact(std::int64_t, bool) override { return no(); }
        base::Result<client::LeaseInfo> leaseGrant(std::int64_t, std::int64_t) override { return no(); }
        base::Result<client::Header> leaseRevoke(std::int64_t) override { return no(); }
        base::Result<client::LeaseInfo> leaseTimeToLive(std::int64_t, bool) override { return no(); }
        base::Result<client::LeaseInfo> leaseKeepAliveOnce(std::int64_t) override { return no(); }
        base::Result<std::vector<std::int64_t>> leases() override { return no(); }
        base::Result<client::StatusResult> status() override { return no(); }
        base::Result<client::HashKvResult> hashKv(std::int64_t) override { return no(); }
        base::Result<client::Header> moveLeader(std::uint64_t) override { return no(); }
        base::Result<client::Header> defragment() override { return no(); }
        base::Result<std::vector<client::AlarmInfo>> alarms() override { return no(); }
        base::Result<std::vector<client::AlarmInfo>> disarmAlarms() override { return no(); }
        base::Status snapshot(const SnapshotSink&, std::int64_t) override { return no(); }
        std::unique_ptr<client::WatchHandle> watch(const std::string&, const client::WatchOptions&,
                                                   std::function<void(client::WatchUpdate)>,
                                                   std::function<void(base::Error)>) override {
            return nullptr;
        }
        base::Result<std::vector<client::KeyValue>> history(const std::string&, std::size_t) override { return no(); }

    private:
        static base::Error no() { return {base::Errc::unimplemented, "not here"}; }
        FakeMembers& m_of;
    };

    mutable std::mutex m_mutex;
    std::vector<client::MemberInfo> m_members;
    std::deque<Planned> m_answers;
    std::uint64_t m_lastId = 100;
    int m_asked = 0;
};

}  // namespace raftarium::control::testing
