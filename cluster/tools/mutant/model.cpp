// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/mutant/model.h"

#include "cluster/common/telemetry/message.h"
#include "cluster/server/raft/conf/conf_change_codec.h"
#include "cluster/server/raft/conf/conf_changer.h"
#include "cluster/server/raft/raft.h"

#include <algorithm>
#include <utility>

namespace raftarium::tools {
namespace {

using raft::MessageType;
using schedule::Act;
using schedule::Step;
using telemetry::MessageKind;

// Real members put up to 1 MiB in a message. Messages and values are scaled down by this factor, so that copying does
// not dominate.
constexpr std::size_t kSmaller = 1024;
constexpr std::uint64_t kBytesPerMessage = (1 << 20) / kSmaller;
constexpr std::size_t kLargeBytes = 1'100'000;  // such a write needs its own message

MessageKind kindOf(const raft::Message& message) {
    return telemetry::messageKindOf(static_cast<std::uint32_t>(message.type), message.reject);
}
std::string nameOf(raft::NodeId id) { return "n" + std::to_string(id); }

}  // namespace

struct Model::Member {
    raft::Config config;
    raft::MemoryStorage stable;  // survives a crash
    std::unique_ptr<raft::RawNode> node;
    std::vector<raft::Message> held;                // in the order sent
    std::map<raft::NodeId, raft::Message> notices;  // empty appends, superseded by the next append
    bool hangs = false;
    raft::ConfState conf;
    std::map<raft::Index, raft::Term> applied;
    std::map<std::string, std::size_t> reads;                    // by context: the number of writes acknowledged before
    std::vector<std::pair<raft::Index, std::size_t>> confirmed;  // reads waiting for this index
    std::vector<std::string> writes;                             // pending client writes

    std::string name() const { return nameOf(config.id); }
    const raft::Raft& core() const { return node->core(); }
};

Model::Model(const schedule::Schedule& begin) {
    auto snapshot = std::make_shared<raft::Snapshot>();
    snapshot->metadata.index = snapshot->metadata.term = 1;
    for (raft::NodeId id = 1; id <= static_cast<raft::NodeId>(begin.members); ++id) {
        const bool votes = begin.voters.empty() || std::count(begin.voters.begin(), begin.voters.end(), nameOf(id)) > 0;
        (votes ? m_first.voters : m_first.learners).push_back(id);
    }
    snapshot->metadata.confState = m_first;
    for (int id = 1; id <= begin.members; ++id) {
        auto member = std::make_unique<Member>();
        member->config.id = static_cast<raft::NodeId>(id);
        member->config.storage = &member->stable;
        member->config.asyncStorageWrites = true;
        member->config.maxBytesPerMessage = kBytesPerMessage;
        member->config.preVote = begin.preVote;
        member->config.checkQuorum = begin.checkQuorum;
        member->stable.applySnapshot(snapshot);
        member->stable.setHardState({1, raft::kNone, 1});
        start(*member);
        m_members.push_back(std::move(member));
    }
    if (begin.leader.empty()) return;
    Step timer;
    timer.node = begin.leader;
    perform(timer);
    for (bool moved = true; moved;) {
        moved = false;
        for (const auto& member : m_members)
            while (!member->held.empty()) {
                const raft::Message message = member->held.front();
                moved = deliver({kindOf(message), member->name(), nameOf(message.to), 1}, true);
            }
    }
}

Model::~Model() = default;

Model::Member* Model::find(const std::string& name) const {
    for (const auto& member : m_members)
        if (member->name() == name) return member.get();
    return nullptr;
}

void Model::start(Member& member) {
    member.config.applied = 1;
    member.applied.clear();
    member.conf = m_first;
    member.node = std::make_unique<raft::RawNode>(member.config);
    drain(member);
}

void Model::stop(Member& member) {
    member.node.reset();
    member.held.clear();
    member.notices.clear();
    member.reads.clear();
    member.confirmed.clear();
    member.writes.clear();
    member.hangs = false;
}

bool Model::perform(const Step& step) {
    if (step.act == Act::arrives || step.act == Act::lost) {
        if (!deliver(step.message, step.act == Act::arrives)) return false;
        checkSafety();
        return true;
    }
    Member* const member = find(step.node);
    if (member == nullptr || (member->node != nullptr) == (step.act == Act::starts)) return false;
    switch (step.act) {
        case Act::timer:
            if (member->core().role() == raft::Role::leader) return false;
            member->node->campaign();
            break;
        case Act::dies:
            // Writes to a frozen disk may or may not survive.
            if (member->hangs) return false;
            [[fallthrough]];
        case Act::forgets:
            stop(*member);
            return true;
        case Act::starts:
            start(*member);
            return true;
        case Act::hangs:
            member->hangs = true;
            return true;
        case Act::writes: {
            std::string data = step.value;
            data.resize(std::max(data.size(), step.bytes / kSmaller), '.');
            member->writes.push_back(data);
            member->node->propose(base::Bytes(std::move(data)));
            break;
        }
        case Act::reads: {
            std::string context = std::to_string(++m_reads);
            member->reads[context] = m_checker.answers();
            member->node->readIndex(base::Bytes(std::move(context)));
            break;
        }
        case Act::voters:
            if (!setVoters(*member, step.voters)) return false;
            break;
        case Act::arrives:
        case Act::lost:
            break;
    }
    drain(*member);
    checkSafety();
    return true;
}

bool Model::setVoters(Member& leader, const std::vector<std::string>& voters) {
    std::vector<raft::NodeId> ids;
    ids.reserve(voters.size());
    for (const std::string& name : voters) ids.push_back(find(name)->config.id);
    const raft::ConfChangeV2 change = raft::changeToVoters(leader.conf, ids);
    return leader.core().role() == raft::Role::leader && !change.changes.empty() &&
           leader.node->proposeConfChange(change) == raft::StepError::none;
}

bool Model::deliver(const schedule::MessageChoice& choice, bool arrives) {
    Member *const from = find(choice.from), *const to = find(choice.to);
    if (from == nullptr || to == nullptr || !from->node || (arrives && !to->node)) return false;
    int nth = 0;
    for (auto it = from->held.begin(); it != from->held.end(); ++it) {
        if (it->to != to->config.id || kindOf(*it) != choice.kind || ++nth != choice.nth) continue;
        raft::Message message = std::move(*it);
        from->held.erase(it);
        if (arrives) {
            to->node->receive(std::move(message));
            drain(*to);
        }
        return true;
    }
    return false;
}

void Model::drain(Member& member) {
    while (member.node->hasReady()) {
        raft::Ready ready = member.node->ready();
        for (const raft::ReadState& state : ready.readStates)
            member.confirmed.emplace_back(state.index, member.reads[std::string(state.context.view())]);
        std::vector<raft::Message> votes;
        raft::Message* append = nullptr;
        for (raft::Message& message : ready.messages) {
            if (message.to == raft::kLocalAppendThread) append = &message;
            if (message.type == MessageType::vote) votes.push_back(message);
        }
        // As in a real node, a candidate only requests votes once its term is durable.
        if (append != nullptr) append->responses.insert(append->responses.end(), votes.begin(), votes.end());
        for (raft::Message& message : ready.messages) {
            if (message.to == raft::kLocalAppendThread)
                store(member, std::move(message));
            else if (message.to == raft::kLocalApplyThread)
                apply(member, std::move(message));
            else if (message.type != MessageType::vote || append == nullptr)
                send(member, std::move(message));
        }
        serveReads(member);
    }
    for (auto& [to, notice] : member.notices) member.held.push_back(std::move(notice));
    member.notices.clear();
}

void Model::send(Member& member, raft::Message message) {
    if (message.to == member.config.id) {
        member.node->step(std::move(message));
        return;
    }
    if (message.type == MessageType::app) {
        if (message.entries.empty()) {
            member.notices[message.to] = std::move(message);
            return;
        }
        member.notices.erase(message.to);
    }
    member.held.push_back(std::move(message));
}

void Model::store(Member& member, raft::Message work) {
    if (member.hangs) return;  // the responses are lost too
    const raft::HardState hard{work.term, work.vote, work.commit};
    if (!hard.empty()) member.stable.setHardState(hard);
    if (work.snapshot) member.stable.applySnapshot(work.snapshot);
    member.stable.append(work.entries);
    for (raft::Message& response : work.responses) send(member, std::move(response));
}

void Model::apply(Member& member, raft::Message work) {
    for (const raft::Entry& entry : work.entries) {
        member.applied[entry.index] = entry.term;
        m_checker.applied(entry);
        if (entry.type == raft::EntryType::confChangeV2)
            member.conf = member.node->applyConfChange(raft::decodeConfChangeV2(entry.data.view()).value());
        const auto waits = std::find(member.writes.begin(), member.writes.end(), std::string(entry.data.view()));
        if (waits == member.writes.end()) continue;
        member.writes.erase(waits);
        m_checker.answered(entry);
    }
    for (raft::Message& response : work.responses) send(member, std::move(response));
}

void Model::serveReads(Member& member) {
    const raft::Index last = member.applied.empty() ? 1 : member.applied.rbegin()->first;
    std::erase_if(member.confirmed, [&](const auto& read) {
        if (read.first > last) return false;
        m_checker.served(read.second, member.applied);
        return true;
    });
}

void Model::checkSafety() {
    std::vector<const raft::Raft*> running;
    for (const auto& member : m_members)
        if (member->node) running.push_back(&member->core());
    m_checker.inspect(running);
}

Model::Choices Model::choices(int writes) const {
    Choices out;
    const auto step = [](Act act, const std::string& node) {
        Step one;
        one.act = act;
        one.node = node;
        return one;
    };
    for (const auto& member : m_members) {
        const std::string name = member->name();
        if (!member->node) {
            out.faults.push_back(step(Act::starts, name));
            continue;
        }
        out.faults.push_back(step(member->hangs ? Act::forgets : Act::dies, name));
        if (!member->hangs) out.faults.push_back(step(Act::hangs, name));
        if (member->core().role() == raft::Role::leader) {
            Step write = step(Act::writes, name);
            write.key = "x";
            write.value = std::to_string(writes + 1);
            out.writes.push_back(write);
            write.bytes = kLargeBytes;
            out.writes.push_back(write);
            out.reads.push_back(step(Act::reads, name));
            out.reads.back().key = "x";
            out.changes.push_back(step(Act::voters, name));
            out.changes.back().voters = {name};
        } else {
            out.timers.push_back(step(Act::timer, name));
        }
        std::map<std::pair<raft::NodeId, MessageKind>, int> seen;
        for (const raft::Message& message : member->held) {
            const int nth = ++seen[{message.to, kindOf(message)}];
            if (!find(nameOf(message.to))->node) continue;
            Step arrives = step(Act::arrives, {});
            arrives.message = {kindOf(message), name, nameOf(message.to), nth};
            out.messages.push_back(std::move(arrives));
        }
    }
    return out;
}

}  // namespace raftarium::tools
