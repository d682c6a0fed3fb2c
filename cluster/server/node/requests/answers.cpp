// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/requests/answers.h"

#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/wire/requests.h"

#include <iterator>
#include <memory>
#include <utility>

namespace raftarium::node {
namespace {

std::int64_t revisionOf(const mvcc::Response& response) {
    return std::visit(
        [](const auto& result) -> std::int64_t {
            if constexpr (requires { result.revision; })
                return result.revision;
            else
                return 0;
        },
        response);
}

bool compareFailed(const mvcc::Response& response) {
    const auto* txn = std::get_if<mvcc::TxnResult>(&response);
    return txn != nullptr && !txn->succeeded;
}

template <typename T>
void moveAll(std::vector<T>& from, std::vector<T>& to) {
    std::move(from.begin(), from.end(), std::back_inserter(to));
    from.clear();
}

}  // namespace

void Answers::add(std::uint64_t requestId, ProposalDone done, base::Result<Applied> result, When when) {
    auto& list = when == When::now ? m_ready : when == When::compacted ? m_compacting : m_overQuota;
    list.push_back({std::move(done), std::move(result), requestId});
}

void Answers::send() {
    if (!m_ready.empty()) {
        std::vector<Answer> answers;
        answers.swap(m_ready);
        for (Answer& answer : answers) {
            if (m_telemetry.admits(answer.id)) {
                telemetry::ClientRequest step;
                step.requestId = answer.id;
                step.phase = answer.result ? telemetry::RequestPhase::answered : telemetry::RequestPhase::failed;
                if (answer.result) {
                    step.index = answer.result->index;
                    step.revision = revisionOf(answer.result->response);
                    if (compareFailed(answer.result->response)) step.error = telemetry::kCompareFailed;
                } else {
                    step.error = answer.result.error().text;
                }
                m_host.emit(std::move(step));
            }
            answer.done(std::move(answer.result));
        }
        answers.clear();
        if (m_ready.empty()) m_ready.swap(answers);
    }
    if (m_afterwards.empty()) return;
    std::vector<std::function<void()>> afterwards;
    afterwards.swap(m_afterwards);
    for (auto& work : afterwards) work();
}

// This member's store is over its quota. The alarm reports that to all members, whichever of them was asked to write,
// as in etcd. If the alarm gets lost, the next write that does not fit raises it again.
void Answers::raiseNoSpace(ReadDone done) {
    if (m_store.noSpaceRaised()) return done({});
    m_awaitingAlarm.push_back(std::move(done));
    if (!std::exchange(m_raisingNoSpace, true)) proposeAlarm();
}

void Answers::noSpaceAtApply() {
    if (m_raisingNoSpace) return;
    m_raisingNoSpace = true;
    afterwards([this] { proposeAlarm(); });
}

void Answers::proposeAlarm() {
    m_log.warn("the store has exceeded its quota at {} bytes; raising the NOSPACE alarm", m_store.size().total);
    etcdserverpb::AlarmRequest request;
    request.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
    request.set_memberid(m_self);
    request.set_alarm(etcdserverpb::NOSPACE);
    const std::uint64_t id = m_host.nextRequestId();
    m_host.propose(id, wire::wrapRequest(wire::RequestField::alarm, request, id), [this](const base::Result<Applied>&) {
        m_raisingNoSpace = false;
        for (const ReadDone& done : std::exchange(m_awaitingAlarm, {})) done({});
        moveAll(m_overQuota, m_ready);
        send();
    });
}

// The rows are gone for good only when the disk has that, too.
void Answers::sendCompacted() {
    if (m_compacting.empty() || m_store.compactionPending()) return;
    const auto waiting = std::make_shared<std::vector<Answer>>(std::exchange(m_compacting, {}));
    m_commits.commitUnscheduled([this, waiting](base::Status status) {
        const bool posted = m_host.post([this, waiting, status = std::move(status)] {
            if (!status) m_host.fail(status.error());
            moveAll(*waiting, m_ready);
            send();
        });
        if (posted) return;
        for (Answer& answer : *waiting) answer.done(mvcc::makeError(mvcc::ApiError::stopped));
    });
}

void Answers::failAll(const base::Error& error) {
    for (Answer& answer : std::exchange(m_compacting, {})) answer.done(error);
    for (Answer& answer : std::exchange(m_overQuota, {})) answer.done(error);
    for (const ReadDone& done : std::exchange(m_awaitingAlarm, {})) done(error);
}

}  // namespace raftarium::node
