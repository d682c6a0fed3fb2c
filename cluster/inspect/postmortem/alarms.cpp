// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file finds the alarms that are active in a stopped cluster, and the databases that exceed the default quota.
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"
#include "cluster/server/mvcc/store_types.h"

namespace raftarium::inspect {
namespace {

std::vector<mvcc::Alarm> alarmsAt(const DatabaseEvidence* database, const std::vector<const MemberLog*>& logs,
                                  raft::Index last) {
    std::vector<mvcc::Alarm> alarms = database ? database->alarms : std::vector<mvcc::Alarm>();
    for (const LogSpan& span : LogChain::after(database ? database->index : 0, 0, logs).spans) {
        for (const auto& [index, request] : span.log->alarms) {
            if (index < span.first || index > std::min(span.last, last)) continue;
            std::erase(alarms, mvcc::Alarm{request.member, request.alarm});
            if (request.action == mvcc::AlarmAction::activate && request.alarm != mvcc::AlarmType::none)
                alarms.push_back({request.member, request.alarm});
        }
    }
    return alarms;
}

void addToDiagnosis(Diagnosis& diagnosis, base::Text problem, const char* error) {
    if (diagnosis.verdict != StartVerdict::willStart) return;
    if (diagnosis.cause) return diagnosis.details.push_back(std::move(problem));
    diagnosis.cause = std::move(problem);
    diagnosis.expectedError = error;
}

}  // namespace

bool hasAlarm(const std::vector<mvcc::Alarm>& alarms, mvcc::AlarmType type) {
    return std::ranges::count(alarms, type, &mvcc::Alarm::type) > 0;
}

std::vector<mvcc::Alarm> alarmsAfter(const Examination& exam, const RecoveryOption& option) {
    return alarmsAt(exam.databaseOf(option), exam.logsAround(option.members.front()), option.upToIndex);
}

void addAlarms(Examination& exam) {
    constexpr const char* kNoSpace = "etcdserver: mvcc: database space exceeded";
    const DatabaseEvidence* newest = nullptr;
    for (const MemberPosition position : exam.ranked)
        for (const DatabaseEvidence& database : exam.members[position].databases)
            if (!newest || database.index > newest->index) newest = &database;
    exam.alarms = alarmsAt(newest, exam.logsAround(exam.newest), std::numeric_limits<raft::Index>::max());
    for (const mvcc::AlarmType type : {mvcc::AlarmType::corrupt, mvcc::AlarmType::noSpace}) {
        std::vector<std::string> names;
        for (const mvcc::Alarm& alarm : exam.alarms)
            if (alarm.type == type && alarm.member != 0) names.push_back(exam.nameOfId(alarm.member));
        if (hasAlarm(exam.alarms, type))
            exam.warn(WarningKind::alarm,
                      {names.empty() ? RAFTARIUM_TEXT("PostMortem", "A {0} alarm is active.")
                                     : RAFTARIUM_TEXT("PostMortem", "A {0} alarm is active for {1}."),
                       {type == mvcc::AlarmType::corrupt ? "CORRUPT" : "NOSPACE", nameListText(names)}});
    }
    for (const MemberPosition position : exam.ranked) {
        MemberEvidence& member = exam.members[position];
        Diagnosis& diagnosis = member.report.diagnosis;
        if (hasAlarm(exam.alarms, mvcc::AlarmType::corrupt))
            addToDiagnosis(diagnosis,
                           {RAFTARIUM_TEXT("PostMortem", "It rejects writes until the CORRUPT alarm is disarmed."), {}},
                           "etcdserver: corrupt cluster");
        if (hasAlarm(exam.alarms, mvcc::AlarmType::noSpace))
            addToDiagnosis(diagnosis,
                           {RAFTARIUM_TEXT("PostMortem", "It rejects writes until the NOSPACE alarm is disarmed."), {}},
                           kNoSpace);
        if (member.database() && std::cmp_greater(member.database()->file->fileBytes(), mvcc::kDefaultQuotaBytes))
            addToDiagnosis(
                diagnosis,
                {RAFTARIUM_TEXT("PostMortem",
                                "Its database has {0} MiB, so it rejects writes with the default quota of 2 GiB."),
                 {member.database()->file->fileBytes() >> 20}},
                kNoSpace);
    }
}

}  // namespace raftarium::inspect
