// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/message_text.h"

#include "cluster/common/telemetry/operation_text.h"
#include "gui/views/ring/shown_values.h"

#include <QCoreApplication>
#include <QStringList>

namespace raftarium::gui {

QString carriedEntriesText(const observe::ClusterState& state, const observe::Message& message) {
    if (message.entryCount == 0 || message.kind != observe::MessageKind::append) return {};
    const std::uint64_t last = message.firstEntry + message.entryCount - 1;
    const observe::LogEntry* const write = carriedWrite(state, message);
    const observe::LogEntry* const entry = write != nullptr ? write : carriedEntry(state, message, last);
    const QString summary =
        entry != nullptr ? QString::fromStdString(summaryOf(*entry->operation)) : QStringLiteral("…");
    if (message.entryCount == 1) return QCoreApplication::translate("StageCard", "Entry %1: %2").arg(last).arg(summary);
    return QCoreApplication::translate("StageCard", "Entries %1 to %2, including %3")
        .arg(QString::number(message.firstEntry), QString::number(last), summary);
}

QString forwardedRequestsText(const observe::History& history, const observe::Flight& flight) {
    if (flight.message.kind != observe::MessageKind::proposal) return {};
    constexpr observe::TimeNs kTurnNs = 5'000'000;
    constexpr std::size_t kMaxEventsVisited = 5000;
    // A held message can outlive its request, which the state then forgets.
    std::uint64_t id = 0;
    std::string last;
    history.visitBack(
        flight.sentNs, observe::kindSet<observe::ClientRequest>(), kMaxEventsVisited, [&](const observe::Event& event) {
            const auto& request = std::get<observe::ClientRequest>(event.kind);
            if (id == 0 && flight.sentNs - event.atNs > kTurnNs) return false;
            if (id == 0 && event.node == flight.message.from && request.phase == observe::RequestPhase::forwarded)
                id = request.requestId;
            if (request.requestId == id && request.operation->kind != observe::OperationKind::none)
                last = summaryOf(*request.operation);
            return last.empty();
        });
    if (last.empty()) return {};
    if (flight.message.entryCount <= 1)
        return QCoreApplication::translate("StageCard", "Request: %1").arg(QString::fromStdString(last));
    return QCoreApplication::translate("StageCard", "%1 requests, including %2")
        .arg(QString::number(flight.message.entryCount), QString::fromStdString(last));
}

QString messageFieldsText(const observe::Message& message) {
    using Kind = observe::MessageKind;
    QStringList fields;
    if (message.term != 0) fields.append(QCoreApplication::translate("StageCard", "Term %1").arg(message.term));
    const QString index = QString::number(message.index), logTerm = QString::number(message.logTerm);
    if (message.kind == Kind::append)
        fields.append(QCoreApplication::translate("StageCard", "Follows entry %1 of term %2").arg(index, logTerm));
    else if (message.kind == Kind::voteRequest || message.kind == Kind::preVoteRequest)
        fields.append(QCoreApplication::translate("StageCard", "Log ends at entry %1 of term %2").arg(index, logTerm));
    else if (message.kind == Kind::appendAck && message.index != 0)
        fields.append(QCoreApplication::translate("StageCard", "Log matches up to entry %1").arg(index));
    else if (message.kind == Kind::snapshot && message.index != 0)
        fields.append(
            QCoreApplication::translate("StageCard", "Last included entry %1 of term %2").arg(index, logTerm));
    else if (message.kind == Kind::readIndex)
        fields.append(QCoreApplication::translate("StageCard",
                                                  "The leader responds with a read index once a majority confirms it"));
    else if (message.kind == Kind::readIndexAnswer)
        fields.append(QCoreApplication::translate("StageCard", "Read index %1").arg(index));
    else if (message.kind == Kind::proposal)
        fields.append(
            QCoreApplication::translate("StageCard", "Duplicate is off, because a copy would be applied again"));
    else if (message.kind == Kind::appendReject && message.rejectHint == 0)
        fields.append(QCoreApplication::translate("StageCard", "No match at entry %1 or before it").arg(index));
    else if (message.kind == Kind::appendReject && message.logTerm == 0)
        fields.append(QCoreApplication::translate("StageCard", "No match at entry %1; may match up to %2")
                          .arg(index, QString::number(message.rejectHint)));
    else if (message.kind == Kind::appendReject)
        fields.append(QCoreApplication::translate("StageCard", "No match at entry %1; hint: entry %2 of term %3")
                          .arg(index, QString::number(message.rejectHint), logTerm));
    if (message.kind == Kind::append || message.kind == Kind::heartbeat)
        fields.append(QCoreApplication::translate("StageCard", "Commit index %1").arg(message.commit));
    if (message.confirmsRead)
        fields.append(
            QCoreApplication::translate("StageCard", "Confirms the leader for reads that began before this round"));
    return fields.join(QStringLiteral(" · "));
}

QString verdictText(observe::MessageVerdict verdict, observe::MessageKind kind, const QString& receiver,
                    bool hasArrived) {
    // A response is itself called accepted or rejected, so these say what its receiver does with it.
    using Kind = observe::MessageKind;
    if (verdict == observe::MessageVerdict::accepted && kind == Kind::appendReject)
        return (hasArrived ? QCoreApplication::translate("StageCard", "%1 retried")
                           : QCoreApplication::translate("StageCard", "If it arrived now: %1 retries"))
            .arg(receiver);
    if (verdict == observe::MessageVerdict::accepted &&
        (kind == Kind::appendAck || kind == Kind::voteGranted || kind == Kind::voteRefused))
        return hasArrived ? QCoreApplication::translate("StageCard", "%1 counted it").arg(receiver)
                          : QCoreApplication::translate("StageCard", "If it arrived now: counted");
    switch (verdict) {
        case observe::MessageVerdict::accepted:
            return hasArrived ? QCoreApplication::translate("StageCard", "%1 accepted it").arg(receiver)
                              : QCoreApplication::translate("StageCard", "If it arrived now: accepted");
        case observe::MessageVerdict::rejected:
            return hasArrived ? QCoreApplication::translate("StageCard", "%1 rejected it").arg(receiver)
                              : QCoreApplication::translate("StageCard", "If it arrived now: rejected");
        case observe::MessageVerdict::ignored:
            return hasArrived ? QCoreApplication::translate("StageCard", "%1 ignored it").arg(receiver)
                              : QCoreApplication::translate("StageCard", "If it arrived now: ignored");
        case observe::MessageVerdict::stepsDown:
            return (hasArrived ? QCoreApplication::translate("StageCard", "%1 stepped down")
                               : QCoreApplication::translate("StageCard", "If it arrived now: %1 steps down"))
                .arg(receiver);
        case observe::MessageVerdict::reportsCommit:
            return (hasArrived ? QCoreApplication::translate("StageCard", "%1 responded with its commit index")
                               : QCoreApplication::translate("StageCard",
                                                             "If it arrived now: %1 responds with its commit index"))
                .arg(receiver);
        case observe::MessageVerdict::forwarded:
            return (hasArrived ? QCoreApplication::translate("StageCard", "%1 forwarded it")
                               : QCoreApplication::translate("StageCard", "If it arrived now: %1 forwards it"))
                .arg(receiver);
        case observe::MessageVerdict::postponed:
            return (hasArrived ? QCoreApplication::translate("StageCard", "%1 postponed it")
                               : QCoreApplication::translate("StageCard", "If it arrived now: %1 postpones it"))
                .arg(receiver);
        case observe::MessageVerdict::lost:
            return QCoreApplication::translate("StageCard", "Cannot arrive: %1 is down").arg(receiver);
        case observe::MessageVerdict::unknown:
            break;
    }
    return {};
}

}  // namespace raftarium::gui
