// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/txn/request_check.h"

#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/mvcc/txn/txn_walk.h"

#include <absl/container/flat_hash_set.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::mvcc {

base::Status check(const RangeOp& op) {
    if (op.range.key.empty()) return makeError(ApiError::emptyKey);
    // Members of etcd up to 3.5 end where they apply such a request.
    if (op.sortOrder == SortOrder::unknown || op.sortTarget == SortTarget::unknown)
        return makeError(ApiError::invalidSortOption);
    return {};
}

base::Status check(const PutOp& op) {
    if (op.key.empty()) return makeError(ApiError::emptyKey);
    if (op.ignoreValue && !op.value.empty()) return makeError(ApiError::valueProvided);
    if (op.ignoreLease && op.lease != 0) return makeError(ApiError::leaseProvided);
    if (op.keepVersions < -1) {
        return base::Error{
            base::Errc::invalidArgument,
            "keep_versions is " + std::to_string(op.keepVersions) +
                "; specify the number of versions to keep, 0 to leave the limit unchanged, or -1 to remove it"};
    }
    return {};
}

base::Status check(const DeleteOp& op) {
    if (op.range.key.empty()) return makeError(ApiError::emptyKey);
    return {};
}

namespace {
constexpr std::int64_t kPutOverhead = 256;
constexpr std::int64_t kLeaseCost = 64;

// Operations of a txn leave fewer to those nested in it.
class OperationCheck {
public:
    explicit OperationCheck(int maxOps) : m_left{maxOps} {}

    base::Status enter(const TxnOp& txn) {
        const auto ops = static_cast<int>(std::max({txn.compares.size(), txn.success.size(), txn.failure.size()}));
        if (ops > m_left.back() || m_left.size() > kTxnDepthMax) return makeError(ApiError::tooManyOps);
        m_left.push_back(m_left.back() - ops);
        for (const Compare& compare : txn.compares) {
            if (compare.range.key.empty()) return makeError(ApiError::emptyKey);
        }
        return {};
    }
    base::Status visit(const Operation& operation, bool /*success*/) {
        if (const auto* range = std::get_if<RangeOp>(&operation.op)) return check(*range);
        if (const auto* put = std::get_if<PutOp>(&operation.op)) return check(*put);
        if (const auto* del = std::get_if<DeleteOp>(&operation.op)) return check(*del);
        return makeError(ApiError::keyNotFound);  // an empty operation
    }
    void leave(const TxnOp& /*txn*/, bool /*success*/) { m_left.pop_back(); }

private:
    std::vector<int> m_left;
};

// The keys that a list of operations writes. Duplicate-key rule: no key may be put twice, or both put and deleted.
struct Written {
    absl::flat_hash_set<std::string_view> puts;
    std::vector<KeyRange> deletes;

    bool conflicts(std::string_view key) const {
        return puts.contains(key) || std::any_of(deletes.begin(), deletes.end(), [key](const KeyRange& range) {
                   // etcd reads an end of "\0" literally here: a delete of everything from a key on conflicts with
                   // no put.
                   return range.end.empty() ? key == range.key : key >= range.key && key < range.end;
               });
    }
    bool add(std::string_view key) { return !conflicts(key) && puts.insert(key).second; }
};

// The deletes of a list of operations come first, then what nested txns write, then its puts.
class DuplicateCheck {
public:
    base::Status enter(const TxnOp& txn) {
        Branches& writes = m_open.emplace_back();
        addDeletes(txn.success, writes.success);
        addDeletes(txn.failure, writes.failure);
        return m_status;
    }
    base::Status visit(const Operation& /*operation*/, bool /*success*/) { return m_status; }
    void leave(const TxnOp& txn, bool success) {
        Branches writes = std::move(m_open.back());
        m_open.pop_back();
        bool fine = addPuts(txn.success, writes.success) && addPuts(txn.failure, writes.failure);
        if (fine && !m_open.empty())
            fine = join(std::move(writes), success ? m_open.back().success : m_open.back().failure);
        if (!fine && m_status) m_status = makeError(ApiError::duplicateKey);
    }
    const base::Status& status() const { return m_status; }

private:
    struct Branches {
        Written success;
        Written failure;
    };

    static void addDeletes(const std::vector<Operation>& operations, Written& out) {
        for (const Operation& operation : operations) {
            if (const auto* del = std::get_if<DeleteOp>(&operation.op)) out.deletes.push_back(del->range);
        }
    }
    static bool addPuts(const std::vector<Operation>& operations, Written& out) {
        return std::all_of(operations.begin(), operations.end(), [&out](const Operation& operation) {
            const auto* put = std::get_if<PutOp>(&operation.op);
            return put == nullptr || out.add(put->key);
        });
    }
    // Only one branch of the nested txn runs, so both may put the same key.
    static bool join(Branches&& nested, Written& out) {
        Written& one = nested.success;
        Written& other = nested.failure;
        if (out.puts.empty() && out.deletes.empty()) {
            // Not copied: the same keys may come up through thousands of levels.
            if (one.puts.size() < other.puts.size()) std::swap(one, other);
            out = std::move(one);
            out.puts.insert(other.puts.begin(), other.puts.end());
        } else {
            for (const std::string_view key : one.puts) {
                if (!out.add(key)) return false;
            }
            for (const std::string_view key : other.puts) {
                if (!one.puts.contains(key) && !out.add(key)) return false;
            }
            out.deletes.insert(out.deletes.end(), one.deletes.begin(), one.deletes.end());
        }
        out.deletes.insert(out.deletes.end(), other.deletes.begin(), other.deletes.end());
        return true;
    }

    std::vector<Branches> m_open;
    base::Status m_status;
};

std::int64_t costOf(const PutOp& op) {
    return kPutOverhead + static_cast<std::int64_t>(op.key.size() + op.value.size());
}

// Of a txn the larger branch counts, also within another.
class CostCount {
public:
    base::Status enter(const TxnOp& /*txn*/) {
        m_open.emplace_back();
        return {};
    }
    base::Status visit(const Operation& operation, bool success) {
        if (const auto* put = std::get_if<PutOp>(&operation.op)) add(costOf(*put), success);
        return {};
    }
    void leave(const TxnOp& /*txn*/, bool success) {
        m_total = std::max(m_open.back().success, m_open.back().failure);
        m_open.pop_back();
        if (!m_open.empty()) add(m_total, success);
    }
    std::int64_t total() const { return m_total; }

private:
    struct Branches {
        std::int64_t success = 0;
        std::int64_t failure = 0;
    };
    void add(std::int64_t cost, bool success) { (success ? m_open.back().success : m_open.back().failure) += cost; }

    std::vector<Branches> m_open;
    std::int64_t m_total = 0;
};

base::Status checkTxn(const TxnOp& txn, int maxTxnOps) {
    OperationCheck operations(maxTxnOps);
    if (auto status = walkTxn(txn, operations); !status) return status;
    DuplicateCheck duplicates;
    (void)walkTxn(txn, duplicates);
    return duplicates.status();
}

std::int64_t costOf(const TxnOp& txn) {
    CostCount count;
    (void)walkTxn(txn, count);
    return count.total();
}
}  // namespace

base::Status checkRequest(const Request& request, int maxTxnOps) {
    if (const auto* range = std::get_if<RangeOp>(&request)) return check(*range);
    if (const auto* put = std::get_if<PutOp>(&request)) return check(*put);
    if (const auto* del = std::get_if<DeleteOp>(&request)) return check(*del);
    if (const auto* txn = std::get_if<TxnOp>(&request)) return checkTxn(*txn, maxTxnOps);
    return {};
}

std::int64_t quotaCost(const Request& request) {
    if (const auto* put = std::get_if<PutOp>(&request)) return costOf(*put);
    if (const auto* txn = std::get_if<TxnOp>(&request)) return costOf(*txn);
    if (std::holds_alternative<LeaseGrantOp>(request)) return kLeaseCost;
    return 0;
}

bool growsOpenly(const Request& request) {
    const auto* txn = std::get_if<TxnOp>(&request);
    if (txn == nullptr) return quotaCost(request) > 0;
    const auto isPut = [](const Operation& operation) { return std::holds_alternative<PutOp>(operation.op); };
    return std::any_of(txn->success.begin(), txn->success.end(), isPut) ||
           std::any_of(txn->failure.begin(), txn->failure.end(), isPut);
}

}  // namespace raftarium::mvcc
