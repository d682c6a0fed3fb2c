// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/e2e/observed_cluster.h"

#include "cluster/control/client/users_client.h"
#include "cluster/inspect/wal/wal_walk.h"
#include "cluster/server/storage/files/posix_file_system.h"

#include <array>

namespace raftarium::e2e {
namespace {

struct LogOnDisk {
    raft::HardState state;
    std::map<raft::Index, raft::Term> terms;
    raft::Index lastIndex = 0, snapshotIndex = 0;  // the latter is that of a snapshot from the leader
};

// This does not use inspect::MemberLog, which also searches the 64 MB of preallocated zeros for lost records.
base::Result<LogOnDisk> readLogOnDisk(const std::string& dataDir) {
    LogOnDisk log;
    const auto visit = [&log](const inspect::WalSeen& seen) -> base::Result<inspect::WalNext> {
        const auto type = static_cast<storage::WalRecordType>(seen.frame.type);
        if (type == storage::WalRecordType::state) {
            log.state = storage::decodeWalState(seen.frame.data).value_or(log.state);
        } else if (type == storage::WalRecordType::entry) {
            const raft::Entry entry = storage::decodeWalEntry(seen.frame.data).value_or(raft::Entry());
            log.terms[log.lastIndex = entry.index] = entry.term;
        } else if (type == storage::WalRecordType::snapshot) {
            const auto mark = storage::decodeWalSnapshotMark(seen.frame.data);
            if (mark && mark->index > log.lastIndex) log.lastIndex = log.snapshotIndex = mark->index;
        }
        return inspect::WalNext::goOn;
    };
    const auto walked = inspect::walkWal(storage::posixFileSystem(), dataDir + "/member/wal", {}, SIZE_MAX, visit);
    if (!walked) return walked.error();
    return log;
}

}  // namespace

std::string ObservedCluster::startObserved(control::CreateOptions options) {
    options.name = "demo";
    options.engine = control::EngineKind::etcd;
    options.pace = control::PacePreset::etcd;
    if (const auto spec = control::createCluster(options); !spec) return spec.error().text;
    auto opened = control::openCluster(options.name, program);
    if (!opened) return opened.error().text;
    cluster = std::move(*opened);
    control::LiveFeed::Observer observer = m_order.observer();
    m_feed =
        std::make_unique<control::LiveFeed>(std::shared_ptr<control::Cluster>(cluster.get(), [](auto*) {}), observer);
    std::string problem = apply(control::SetPace{{50, 300, 0}});
    if (problem.empty()) problem = apply(control::StartAll{});
    return problem.empty() ? awaitQuiet() : problem;
}

std::string ObservedCluster::apply(const control::Action& action) {
    const auto outcome = cluster->apply(action);
    return outcome ? std::string() : outcome.error().text;
}

const observe::NodeState& ObservedCluster::observed(observe::NodeId id) const {
    static const observe::NodeState kUnseen;
    const observe::NodeState* node = m_state.node(id);
    return node ? *node : kUnseen;
}

void ObservedCluster::takeEvents() {
    for (observe::Event& event : m_order.take(std::chrono::milliseconds(0))) {
        reduceAndCheck(event);
        m_checker.add(event);
        events.push_back(std::move(event));
    }
}

// Reduces the event, and notes if an inferred state moves backward within the life of one process.
void ObservedCluster::reduceAndCheck(const observe::Event& event) {
    const auto marksOf = [this, &event] {
        const observe::NodeState* node = m_state.node(event.node);
        return !node ? std::array<std::uint64_t, 5>()
                     : std::array{node->incarnation, node->term, node->log.commitIndex, node->log.appliedIndex,
                                  static_cast<std::uint64_t>(node->revision)};
    };
    const auto before = marksOf();
    observe::reduce(m_state, event);
    const auto after = marksOf();
    const observe::NodeState* node = m_state.node(event.node);
    if (!node || node->evidence.isAllReported() || before[0] != after[0] || !m_regression.empty()) return;
    const observe::LogView& log = node->log;
    if (!std::ranges::equal(before, after, std::less_equal()) || log.appliedIndex > log.commitIndex ||
        log.commitIndex > log.lastIndex || log.durableIndex > log.lastIndex)
        m_regression = node->name + ": event " + std::to_string(event.sequence) + " of kind " +
                       std::to_string(event.kind.index()) + " moved the state backward or out of order";
}

bool ObservedCluster::await(const std::function<bool()>& condition) {
    return waitUntil([&] {
        takeEvents();
        return condition();
    });
}

std::string ObservedCluster::compare(const control::NodeStatus& node, bool healthy) {
    const std::string& name = node.spec.name;
    const observe::NodeState& seen = observed(name);
    auto wal = readLogOnDisk(node.spec.dataDir);
    if (!wal) return name + ": " + wal.error().text + "; ";
    if (!seen.known || seen.pid != node.pid) return name + " has not reported its current process; ";
    std::string problem;
    const auto expect = [&](const std::string& what, std::uint64_t inferred, std::uint64_t actual) {
        if (inferred == actual) return;
        problem += name + ": " + what + " is " + std::to_string(inferred) + ", not " + std::to_string(actual) + "; ";
    };
    expect("term", seen.term, wal->state.term);
    expect("vote", seen.votedFor, wal->state.vote);
    expect("last index", seen.log.lastIndex, wal->lastIndex);
    for (const observe::LogEntry& entry : seen.log.entries)
        expect("an entry's term", entry.term, wal->terms[entry.index]);

    const auto status = clientOf(name, 1000)->status();
    if (!status && client::wantsUser(status.error()) && seen.configuration.voters.size() == 1) {
        for (const auto facet :
             {observe::Facet::durableIndex, observe::Facet::commitIndex, observe::Facet::appliedIndex})
            expect("claiming an index without evidence", seen.has(facet), false);
        return problem;
    }
    expect("durable index", seen.log.durableIndex, wal->lastIndex);
    if (!status) return problem + name + ": " + status.error().text;
    expect("leader", seen.leader, status->leader);
    expect("being the leader", seen.role == observe::Role::leader, status->leader == node.spec.id);
    expect("being a learner", seen.role == observe::Role::learner, status->learner);
    expect("commit index", seen.log.commitIndex, status->raftIndex);
    // etcd updates its applied index only with the first entry after a snapshot.
    expect("applied index", seen.log.appliedIndex, std::max(status->raftAppliedIndex, wal->snapshotIndex));
    expect("revision", seen.revision, status->header.revision);
    if (!healthy) return problem;
    expect("having a leader", seen.leader != 0, true);
    expect("last index in the cluster", seen.log.appliedIndex, observed(seen.leader).log.lastIndex);
    const std::size_t members = cluster->status().nodes.size();
    expect("number of named members",
           std::ranges::count(seen.configuration.members, false,
                              [](const auto& member) { return member.clientUrls.empty(); }),
           members);
    if (seen.role != observe::Role::leader) return problem;
    expect("number of tracked members", seen.progress.size(), members);
    for (const observe::Progress& progress : seen.progress) expect("a match index", progress.match, wal->lastIndex);
    return problem;
}

std::string ObservedCluster::awaitMatch(bool healthy) {
    std::string problem;
    await([&] {
        problem.clear();
        for (const control::NodeStatus& node : cluster->status().nodes)
            if (healthy || node.process == observe::ProcessState::running) problem += compare(node, healthy);
        return problem.empty();
    });
    if (const auto& violation = m_checker.violation())
        problem +=
            violation->rule.english() + " " + violation->earlier.text.english() + " " + violation->later.text.english();
    return problem + m_regression;
}

std::string ObservedCluster::awaitQuiet() { return awaitMatch(true); }

std::string ObservedCluster::inject(Fault fault, const std::string& victim, const std::string& other) {
    switch (fault) {
        case Fault::isolateLeader:
            return apply(control::Partition{{{victim}}});
        case Fault::pause:
            return apply(control::PauseNode{victim});
        case Fault::oneWayCut:
            return apply(control::CutLink{victim, "*", false});
        case Fault::hold:
            return apply(control::HoldLink{victim, "*"});
        case Fault::loss:
            return apply(control::DropOnLink{victim, "*", 0.3, true});
        case Fault::partition:
            return apply(control::CutLink{victim, other});
        case Fault::kill:
            return apply(control::KillNode{victim});
        case Fault::killAll:
            break;
    }
    std::string problem;
    for (const std::string& name : names()) problem += apply(control::KillNode{name});
    return problem;
}

std::string ObservedCluster::playRound(Fault fault, base::Rng& rng) {
    constexpr std::int64_t kPutTimeoutMs = 150;
    const std::vector<std::string> all = names();
    const bool hitsLeader = fault == Fault::isolateLeader || rng.below(2) == 0;
    const std::string victim = hitsLeader ? awaitLeader(all) : all[rng.below(all.size())];
    const std::vector<std::string> rest = others({victim});
    const std::string other = rest[rng.below(rest.size())];
    // These writes race with the fault, and may fail. They are few, because a node under load samples its reports.
    std::jthread writer([client = clientOf(other, kPutTimeoutMs)](const std::stop_token& stop) {
        for (int i = 0; i < 15 && !stop.stop_requested(); ++i) (void)client->put("racing", std::to_string(i % 3));
    });
    std::string problem = inject(fault, victim, other);
    writer = {};
    if (!problem.empty()) return problem;
    put(victim, kPutTimeoutMs);
    const bool restHasQuorum = fault != Fault::killAll && fault != Fault::partition && fault != Fault::loss;
    if (restHasQuorum && awaitLeader(rest).empty()) return "the other members elect no leader";
    put(other, kPutTimeoutMs);
    if (problem = awaitMatch(false); !problem.empty()) return "during the fault: " + problem;

    if (fault == Fault::pause) problem += apply(control::ResumeNode{victim});
    problem += apply(control::HealAll{});
    if (fault == Fault::kill || fault == Fault::killAll) problem += apply(control::StartAll{});
    if (!problem.empty()) return problem;
    if (!waitUntil([&] { return put(victim, 1000); })) return "the healed cluster accepts no write";
    return awaitQuiet();
}

}  // namespace raftarium::e2e
