// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/etcd_quirks.h"

#include "cluster/server/auth/request_access.h"
#include "cluster/server/mvcc/txn/request_check.h"
#include "cluster/server/mvcc/txn/txn_walk.h"

#include <algorithm>

namespace raftarium::inspect {
namespace quirk {
namespace {

template <typename Op>
Op withCheckedRange(Op op, Quirks quirks) {
    if ((quirks & kPermitsEmptyRanges) != 0 && !auth::isRange(op.range.key, op.range.end)) op.range.end = {};
    return op;
}

// walkTxn() calls the three methods.
struct TxnCopy {
    base::Status enter(const mvcc::TxnOp& txn) {
        mvcc::TxnOp& copy = open.emplace_back();
        for (const mvcc::Compare& compare : txn.compares) copy.compares.push_back(withCheckedRange(compare, quirks));
        return {};
    }
    base::Status visit(const mvcc::Operation& operation, bool success) {
        if (const auto* read = std::get_if<mvcc::RangeOp>(&operation.op)) {
            if ((quirks & kDropsReads) == 0 || open.size() > 1) add({withCheckedRange(*read, quirks)}, success);
        } else if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&operation.op)) {
            add({withCheckedRange(*deletion, quirks)}, success);
        } else if (const auto* put = std::get_if<mvcc::PutOp>(&operation.op)) {
            add({(quirks & kSkipsPutOptions) != 0 ? mvcc::PutOp{put->key, put->value} : *put}, success);
        }
        return {};
    }
    void leave(const mvcc::TxnOp& /*txn*/, bool success) {
        if (open.size() == 1) return;
        mvcc::NestedTxn nested = std::make_unique<mvcc::TxnOp>(std::move(open.back()));
        open.pop_back();
        if ((quirks & kSkipsNestedTxns) == 0) add({std::move(nested)}, success);
    }
    void add(mvcc::Operation operation, bool success) {
        (success ? open.back().success : open.back().failure).push_back(std::move(operation));
    }

    Quirks quirks = 0;
    std::vector<mvcc::TxnOp> open{};
};

}  // namespace
}  // namespace quirk

// During an upgrade, a member's release is newer than the cluster's version. Newer releases only lose quirks.
Quirks possibleQuirks(int minorVersion) {
    if (minorVersion <= 5) return quirk::kAll;
    if (minorVersion == 6) return quirk::kAll & ~(quirk::kLastAlarmOnly | quirk::kAnyoneChangesUsers);
    return quirk::kPermitsEmptyRanges | quirk::kNestedPutsNeedNoSpace;
}

mvcc::TxnOp withoutOverlooked(const mvcc::TxnOp& txn, Quirks quirks) {
    quirk::TxnCopy copy{quirks};
    (void)mvcc::walkTxn(txn, copy);
    return std::move(copy.open.front());
}

base::Status checkPermissions(const auth::UserStore& users, const auth::Caller& caller, const mvcc::Request& request,
                              const mvcc::Store& store, Quirks quirks) {
    base::Status strict = auth::checkRequest(users, caller, request, store);
    if (strict) return strict;
    if (const auto* txn = std::get_if<mvcc::TxnOp>(&request))
        return auth::checkTxn(users, caller, withoutOverlooked(*txn, quirks), store);
    if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&request))
        return auth::checkRequest(users, caller, quirk::withCheckedRange(*deletion, quirks), store);
    if (const auto* read = std::get_if<mvcc::RangeOp>(&request))
        return auth::checkRequest(users, caller, quirk::withCheckedRange(*read, quirks), store);
    return strict;
}

base::Status checkAlarm(mvcc::AlarmType alarm, const mvcc::Request& request, Quirks quirks) {
    if (alarm == mvcc::AlarmType::corrupt && !std::holds_alternative<std::monostate>(request) &&
        !std::holds_alternative<mvcc::AlarmOp>(request) && !std::holds_alternative<mvcc::LeaseCheckpointOp>(request))
        return base::makeError(base::ApiError::corrupt);
    if (alarm == mvcc::AlarmType::noSpace &&
        ((quirks & quirk::kNestedPutsNeedNoSpace) != 0 ? mvcc::growsOpenly(request) : mvcc::quotaCost(request) > 0))
        return base::makeError(base::ApiError::noSpace);
    return {};
}

bool readFails(const mvcc::RangeOp& read, const mvcc::Store& store) {
    if (read.revision == 0) return false;
    mvcc::TxnOp probe;
    probe.success.push_back(
        {mvcc::RangeOp{.range = {read.range.key, {}}, .revision = read.revision, .countOnly = true}});
    return !store.readOnlyTxn(probe);
}

bool outermostReadFails(const mvcc::Request& request, const mvcc::Store& store) {
    const auto fails = [&store](const mvcc::Operation& operation) {
        const auto* read = std::get_if<mvcc::RangeOp>(&operation.op);
        return read != nullptr && readFails(*read, store);
    };
    const auto* txn = std::get_if<mvcc::TxnOp>(&request);
    return txn != nullptr && (std::ranges::any_of(txn->success, fails) || std::ranges::any_of(txn->failure, fails));
}

}  // namespace raftarium::inspect
