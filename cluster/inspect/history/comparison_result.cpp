// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/comparison_result.h"

#include "cluster/inspect/wal/wal_request.h"
#include "cluster/server/mvcc/txn/comparison.h"

namespace raftarium::inspect {
namespace comparison_result {

using Target = mvcc::CompareTarget;

mvcc::Compare decode(std::string_view message) {
    constexpr std::uint32_t kResult = 1, kTarget = 2, kKey = 3, kFirstOperand = 4, kRangeEnd = 64;
    const auto enumIn = [message]<typename Enum>(std::uint32_t field, Enum unknown) {
        return static_cast<Enum>(std::min(protoInteger(message, field), static_cast<std::uint64_t>(unknown)));
    };
    const Target target = enumIn(kTarget, Target::unknown);
    const std::uint32_t operand = kFirstOperand + static_cast<std::uint32_t>(target);
    return {enumIn(kResult, mvcc::CompareResult::unknown),
            target,
            {protoBytes(message, kKey), protoBytes(message, kRangeEnd)},
            static_cast<std::int64_t>(protoInteger(message, operand)),
            protoBytes(message, operand)};
}

// Returns nothing if the files do not show the property. It is 0 for a value.
std::optional<std::int64_t> propertyOf(const StoreHistory& history, const HistoryVersion& put, Target target) {
    if (target == Target::version && put.version != 0) return put.version;
    if (target == Target::create && put.createRevision != 0) return put.createRevision;
    if (target == Target::mod && put.revisionSpread == 0) return put.revision;
    if (target == Target::lease && !put.keepsLease) return history.lease(put);
    if (target == Target::value && put.hasValue()) return 0;
    return std::nullopt;
}

}  // namespace comparison_result

ComparisonResult evaluateComparison(const StoreHistory& history, std::string_view message, std::int64_t revision) {
    const mvcc::Compare compare = comparison_result::decode(message);
    const auto& [first, end] = compare.range;
    ComparisonResult result{std::string(first),         compare.target, compare.result, compare.number,
                            std::string(compare.value), !end.empty()};
    if (revision == 0) return result;
    StoreHistory::KeyRange keys = history.find(first, false);
    if (result.isRange)
        keys.end = end == std::string_view("\0", 1) ? history.find({}, true).end : history.find(end, false).begin;
    const HistoryInfo& info = history.info();
    bool isKnown = (!result.isRange && keys.begin < keys.end) ||
                   (!info.partial && (info.completeFrom == 1 || revision >= info.compactRevision));
    bool exists = false;
    for (auto id = keys.begin; id < keys.end; ++id) {
        const auto [put, isCertain] = history.stateAt(id, revision);
        if (isCertain && put == nullptr) continue;
        exists = true;
        const auto number = isCertain ? comparison_result::propertyOf(history, *put, compare.target) : std::nullopt;
        const auto value = number && compare.target == mvcc::CompareTarget::value ? history.value(*put) : std::string();
        isKnown = isKnown && number && value;
        if (!number || !value) continue;
        const bool holds = mvcc::pairHolds(compare, {{}, *value, *number, *number, *number, *number});
        if (holds && result.isRange) continue;
        result.key = history.key(id);
        result.holds = holds;
        result.found = put;
        result.foundNumber = *number;
        return result;
    }
    result.isAbsent = isKnown && !exists;
    if (isKnown) result.holds = exists || mvcc::holdsWithoutKeys(compare);
    return result;
}

}  // namespace raftarium::inspect
