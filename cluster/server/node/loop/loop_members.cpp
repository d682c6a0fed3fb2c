// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file turns requests to change the membership into ClientInputs, so that a rewindable cluster can repeat them.
#include "cluster/common/base/coding.h"
#include "cluster/server/node/loop/loop.h"
#include "cluster/server/node/telemetry/telemetry_values.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

namespace raftarium::node {

namespace {

base::Bytes payloadOfUrls(const std::vector<std::string>& urls) { return base::Bytes(absl::StrJoin(urls, "\n")); }

}  // namespace

ReadDone Loop::answerWithMembers(MembersDone done) {
    return [this, done = std::move(done)](const base::Status& status) {
        if (!status) return done(status.error());
        std::vector<Member> members;
        for (const auto& [id, member] : m_members.membership().members) members.push_back(member);
        done(std::move(members));
    };
}

void Loop::addMember(Member member, MemberAddedDone done) {
    if (member.id == 0) member.id = memberId(member.peerUrls, std::to_string(m_parts.clock->wallNow() / base::kSecond));
    using Kind = ClientInput::Kind;
    submit({member.learner ? Kind::addLearner : Kind::addMember, member.id, payloadOfUrls(member.peerUrls)},
           answerWithMembers([member, done = std::move(done)](base::Result<std::vector<Member>> members) {
               if (!members) return done(members.error());
               done(std::pair{member, std::move(*members)});
           }));
}

void Loop::removeMember(std::uint64_t id, MembersDone done) {
    submit({ClientInput::Kind::removeMember, id}, answerWithMembers(std::move(done)));
}

void Loop::promoteMember(std::uint64_t id, MembersDone done) {
    submit({ClientInput::Kind::promoteMember, id}, answerWithMembers(std::move(done)));
}

// In lockstep, the nodes dial the addresses that the supervisor gives them, which would hide the effect of a wrong URL.
void Loop::updateMember(std::uint64_t id, std::vector<std::string> peerUrls, MembersDone done) {
    if (m_lockstep != nullptr) m_lockstep->file.leaveLockstepFor(clock::Unrepeatable::membershipChange);
    submit({ClientInput::Kind::updateMember, id, payloadOfUrls(peerUrls)}, answerWithMembers(std::move(done)));
}

base::Status Loop::setVoters(const std::vector<std::uint64_t>& voters) {
    if (m_lockstep != nullptr) m_lockstep->file.leaveLockstepFor(clock::Unrepeatable::membershipChange);
    return m_reconfiguration.setVoters(voters);
}

void Loop::beginChange(const ClientInput& change) {
    m_changeResult.reset();
    RequestQueue::Request request{change, [this, number = ++m_changesBegun](const base::Result<Applied>& result) {
                                      if (number == m_changesBegun)
                                          m_changeResult = result ? base::Status() : base::Status(result.error());
                                  }};
    if (m_lockstep == nullptr) return perform(std::move(request));
    m_lockstep->requests.addAdmitted(std::move(request));
}

void Loop::changeMembers(const ClientInput& change, ReadDone done) {
    using Kind = ClientInput::Kind;
    std::vector<std::string> urls = absl::StrSplit(std::string(change.payload.view()), '\n', absl::SkipEmpty());
    if (change.kind == Kind::removeMember) return m_reconfiguration.remove(change.id, std::move(done));
    if (change.kind == Kind::updateMember) return m_reconfiguration.update(change.id, std::move(urls), std::move(done));
    if (change.kind != Kind::promoteMember)
        return m_reconfiguration.add({change.id, {}, std::move(urls), {}, change.kind == Kind::addLearner},
                                     std::move(done));
    // A follower only forwards the request, so it does not count the outcome.
    if (!isLeader()) return m_reconfiguration.promote(change.id, std::move(done));
    m_reconfiguration.promote(change.id, [this, done = std::move(done)](const base::Status& status) {
        if (status)
            m_figures->learnersPromoted.add();
        else
            m_figures->promotionsFailed[static_cast<std::size_t>(mvcc::apiErrorOf(status.error()))].add();
        done(status);
    });
}

// A removed member that has missed its removal learns of it when a peer rejects its messages. Outside lockstep, the
// transport does that.
bool Loop::rejectsSender(const GatedMessage& message) {
    if (m_lockstep == nullptr || !m_members.membership().removed.contains(message.id.sender)) return false;
    if (clock::ClockFile::Member* const sender = m_lockstep->file.member(message.id.sender)) {
        base::Nanoseconds never = 0;
        if (sender->rejectedNs.compare_exchange_strong(never, m_now)) m_lockstep->file.announceChange();
    }
    if (m_telemetry.admits(message.id))
        emit(telemetry::MessageDropped{valueOf(message.message, message.id), DropReason::stepRefused, true});
    return true;
}

// The nodes of one instant run in parallel, so a rejection takes effect at the next one.
base::Nanoseconds Loop::rejectionDueNs() const {
    const clock::ClockFile::Member* const self = m_lockstep->file.member(m_start.nodeId);
    return self == nullptr || self->rejectedNs == 0 ? kNever : self->rejectedNs + clock::kInstantNs;
}

}  // namespace raftarium::node
