// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/wire/go_fields.h"
#include "cluster/server/wire/request_readers.h"

#include <array>
#include <memory>
#include <utility>
#include <vector>

namespace raftarium::wire {
namespace {

// The value for a number on the wire; for others `unknown`.
template <typename Value, std::size_t count>
Value known(std::int32_t number, const std::array<Value, count>& values, Value unknown) {
    const auto at = static_cast<std::size_t>(static_cast<std::uint32_t>(number));
    return at < count ? values[at] : unknown;
}

mvcc::SortOrder sortOrderOf(std::int32_t number) {
    using Order = mvcc::SortOrder;
    return known(number, std::array{Order::none, Order::ascend, Order::descend}, Order::unknown);
}

mvcc::SortTarget sortTargetOf(std::int32_t number) {
    using Target = mvcc::SortTarget;
    return known(number, std::array{Target::key, Target::version, Target::create, Target::mod, Target::value},
                 Target::unknown);
}

mvcc::CompareResult compareResultOf(std::int32_t number) {
    using Result = mvcc::CompareResult;
    return known(number, std::array{Result::equal, Result::greater, Result::less, Result::notEqual}, Result::unknown);
}

mvcc::CompareTarget compareTargetOf(std::int32_t number) {
    using Target = mvcc::CompareTarget;
    return known(number, std::array{Target::version, Target::create, Target::mod, Target::value, Target::lease},
                 Target::unknown);
}

bool readCompare(std::string_view compare, mvcc::Compare& out) {
    // The value to compare with counts only if it is of the target's kind; otherwise it is zero or empty.
    mvcc::CompareTarget given = mvcc::CompareTarget::unknown;
    std::int64_t number = 0;
    std::string_view value;
    const auto give = [&](mvcc::CompareTarget target, std::int64_t givenNumber, std::string_view givenValue) {
        given = target;
        number = givenNumber;
        value = givenValue;
    };
    GoFields fields(compare);
    while (fields.next()) {
        switch (fields.number()) {
            case 1:
                out.result = compareResultOf(fields.choice());
                break;
            case 2:
                out.target = compareTargetOf(fields.choice());
                break;
            case 3:
                out.range.key = fields.bytes();
                break;
            case 4:
                give(mvcc::CompareTarget::version, fields.signedInteger(), {});
                break;
            case 5:
                give(mvcc::CompareTarget::create, fields.signedInteger(), {});
                break;
            case 6:
                give(mvcc::CompareTarget::mod, fields.signedInteger(), {});
                break;
            case 7:
                give(mvcc::CompareTarget::value, 0, fields.bytes());
                break;
            case 8:
                give(mvcc::CompareTarget::lease, fields.signedInteger(), {});
                break;
            case 64:
                out.range.end = fields.bytes();
                break;
            default:
                break;
        }
    }
    if (given == out.target) {
        out.number = number;
        out.value = value;
    }
    return fields.ok();
}

// Reads a txn level by level: what is nested waits here.
class TxnReader {
public:
    bool read(std::string_view request, mvcc::TxnOp& out) {
        m_open.push_back({&out, request});
        while (!m_open.empty()) {
            const Level level = m_open.back();
            m_open.pop_back();
            if (!readLevel(level.request, *level.txn)) return false;
        }
        return true;
    }

private:
    struct Level {
        mvcc::TxnOp* txn;
        std::string_view request;
    };

    bool readLevel(std::string_view request, mvcc::TxnOp& txn) {
        GoFields fields(request);
        while (fields.next()) {
            const std::int32_t number = fields.number();
            if (number == 1 && !readCompare(fields.bytes(), txn.compares.emplace_back())) return false;
            if (number == 2 && !readOperation(fields.bytes(), txn.success.emplace_back())) return false;
            if (number == 3 && !readOperation(fields.bytes(), txn.failure.emplace_back())) return false;
        }
        return fields.ok();
    }

    // Of several requests in one operation the last counts, but all must be readable.
    bool readOperation(std::string_view operation, mvcc::Operation& out) {
        out.op = mvcc::NestedTxn();
        GoFields fields(operation);
        while (fields.next()) {
            switch (fields.number()) {
                case 1:
                    if (!replace<mvcc::RangeOp>(fields.bytes(), out)) return false;
                    break;
                case 2:
                    if (!replace<mvcc::PutOp>(fields.bytes(), out)) return false;
                    break;
                case 3:
                    if (!replace<mvcc::DeleteOp>(fields.bytes(), out)) return false;
                    break;
                case 4: {
                    auto nested = std::make_unique<mvcc::TxnOp>();
                    m_open.push_back({nested.get(), fields.bytes()});
                    keepNested(out);
                    out.op = std::move(nested);
                    break;
                }
                default:
                    break;
            }
        }
        return fields.ok();
    }
    template <typename Op>
    bool replace(std::string_view request, mvcc::Operation& out) {
        Op op;
        if (!wire::read(request, op)) return false;
        keepNested(out);
        out.op = op;
        return true;
    }
    void keepNested(mvcc::Operation& operation) {
        if (auto* nested = std::get_if<mvcc::NestedTxn>(&operation.op); nested && *nested)
            m_replaced.push_back(std::move(*nested));
    }

    std::vector<Level> m_open;
    std::vector<mvcc::NestedTxn> m_replaced;
};

}  // namespace

bool read(std::string_view request, mvcc::RangeOp& out) {
    GoFields fields(request);
    while (fields.next()) {
        switch (fields.number()) {
            case 1:
                out.range.key = fields.bytes();
                break;
            case 2:
                out.range.end = fields.bytes();
                break;
            case 3:
                out.limit = fields.signedInteger();
                break;
            case 4:
                out.revision = fields.signedInteger();
                break;
            case 5:
                out.sortOrder = sortOrderOf(fields.choice());
                break;
            case 6:
                out.sortTarget = sortTargetOf(fields.choice());
                break;
            case 7:
                out.serializable = fields.flag();
                break;
            case 8:
                out.keysOnly = fields.flag();
                break;
            case 9:
                out.countOnly = fields.flag();
                break;
            case 10:
                out.minModRevision = fields.signedInteger();
                break;
            case 11:
                out.maxModRevision = fields.signedInteger();
                break;
            case 12:
                out.minCreateRevision = fields.signedInteger();
                break;
            case 13:
                out.maxCreateRevision = fields.signedInteger();
                break;
            default:
                break;
        }
    }
    return fields.ok();
}

bool read(std::string_view request, mvcc::PutOp& out) {
    GoFields fields(request);
    while (fields.next()) {
        switch (fields.number()) {
            case 1:
                out.key = fields.bytes();
                break;
            case 2:
                out.value = fields.bytes();
                break;
            case 3:
                out.lease = fields.signedInteger();
                break;
            case 4:
                out.prevKv = fields.flag();
                break;
            case 5:
                out.ignoreValue = fields.flag();
                break;
            case 6:
                out.ignoreLease = fields.flag();
                break;
            case 1001:
                out.keepVersions = fields.signedInteger();
                break;
            default:
                break;
        }
    }
    return fields.ok();
}

bool read(std::string_view request, mvcc::DeleteOp& out) {
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1) out.range.key = fields.bytes();
        if (fields.number() == 2) out.range.end = fields.bytes();
        if (fields.number() == 3) out.prevKv = fields.flag();
    }
    return fields.ok();
}

bool read(std::string_view request, mvcc::TxnOp& out) { return TxnReader().read(request, out); }

bool read(std::string_view request, mvcc::CompactOp& out) {
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1) out.revision = fields.signedInteger();
        if (fields.number() == 2) out.physical = fields.flag();
    }
    return fields.ok();
}

bool read(std::string_view request, mvcc::LeaseGrantOp& out) {
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1) out.ttlSeconds = fields.signedInteger();
        if (fields.number() == 2) out.id = fields.signedInteger();
    }
    return fields.ok();
}

bool read(std::string_view request, mvcc::LeaseRevokeOp& out) {
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1) out.id = fields.signedInteger();
    }
    return fields.ok();
}

bool read(std::string_view request, mvcc::LeaseCheckpointOp& out) {
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() != 1) continue;
        auto& item = out.items.emplace_back();
        GoFields checkpoint(fields.bytes());
        while (checkpoint.next()) {
            if (checkpoint.number() == 1) item.id = checkpoint.signedInteger();
            if (checkpoint.number() == 2) item.remainingTtlSeconds = checkpoint.signedInteger();
        }
        if (!checkpoint.ok()) return false;
    }
    return fields.ok();
}

bool read(std::string_view request, mvcc::AlarmOp& out) {
    using Action = mvcc::AlarmAction;
    using Type = mvcc::AlarmType;
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1)
            out.action =
                known(fields.choice(), std::array{Action::get, Action::activate, Action::deactivate}, Action::get);
        if (fields.number() == 2) out.member = fields.integer();
        if (fields.number() == 3)
            out.alarm = known(fields.choice(), std::array{Type::none, Type::noSpace, Type::corrupt}, Type::none);
    }
    return fields.ok();
}

}  // namespace raftarium::wire
