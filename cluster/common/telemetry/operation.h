// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An Operation describes what a log entry or a client request does. Code that needs to know reads these fields, and
// operation_text.h formats them for display. An Operation never contains a password or a token.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::telemetry {

inline constexpr std::size_t kOperationPreviewBytes = 128;  // limit for each key, value and name
inline constexpr std::size_t kTransactionItemsMax = 8;      // limit for the compares, and for each branch
inline constexpr std::size_t kFurtherChangesMax = 20;

// An immutable value that is cheap to copy. The default value needs no allocation.
template <typename T>
class Shared {
public:
    Shared() = default;
    Shared(T value) : m_value(std::make_shared<const T>(std::move(value))) {}
    const T& operator*() const {
        static const T kDefault{};
        return m_value ? *m_value : kDefault;
    }
    const T* operator->() const { return &**this; }
    friend bool operator==(const Shared& a, const Shared& b) { return a.m_value == b.m_value || *a == *b; }

private:
    std::shared_ptr<const T> m_value;
};

// The numbers are those of OperationKind in telemetry.proto. Each comment lists the fields that the kind uses.
enum class OperationKind : std::uint8_t {
    none,     // not reported
    unknown,  // only `originalSummary` is known
    noop,
    range,            // key, rangeEnd, revision
    put,              // key, value, valueSize, ignoreValue, lease
    deleteRange,      // key, rangeEnd
    txn,              // transaction; number counts the operations of both branches
    compact,          // revision
    leaseGrant,       // lease; number is the TTL in seconds
    leaseRevoke,      // lease
    leaseCheckpoint,  // number counts the leases
    alarmGet,         // member; number is an etcdserverpb.AlarmType, as for the next two
    alarmRaise,
    alarmClear,
    clusterVersion,  // name is the version
    publish,         // name
    downgrade,       // name is the version
    downgradeCancel,
    auth,       // name of the user or role; number is the field of etcdserverpb.InternalRaftRequest
    addMember,  // member, name, peerUrls, furtherChanges, as for the next five
    addLearner,
    promoteMember,
    removeMember,
    updateMember,
    otherConfChange,
    leaveJoint,
    v2Request,     // name is the method, and key is the path
    otherRequest,  // number is the field of etcdserverpb.InternalRaftRequest
    emptyRequest,
    malformedRequest,
    malformedConfChange,
    otherEntryType,
};

// These fields are all that an operation inside a transaction has. A nested transaction has only its kind.
struct BasicOperation {
    OperationKind kind = OperationKind::none;
    bool ignoreValue = false;     // the put keeps the current value
    bool redacted = false;        // the value was removed for sharing
    std::uint32_t valueSize = 0;  // of the whole value; 0 if an old summary does not show it
    std::string key{};            // see keyPreview()
    std::string rangeEnd{};       // empty for a single key, and "\0" for all keys from `key` on
    std::string value{};          // see valuePreview()
    std::int64_t lease = 0;
    std::int64_t revision = 0;
    friend bool operator==(const BasicOperation&, const BasicOperation&) = default;
};

// The numbers of both enums are those of etcdserverpb.Compare.
enum class CompareTarget : std::uint8_t { version, createRevision, modRevision, value, lease };
enum class CompareResult : std::uint8_t { equal, greater, less, notEqual };

struct Compare {
    CompareTarget target = CompareTarget::version;
    CompareResult result = CompareResult::equal;
    bool redacted = false;
    std::uint32_t valueSize = 0;
    std::string key{}, rangeEnd{};
    std::string value{};      // the operand if the target is the value
    std::int64_t number = 0;  // the operand for all other targets
    friend bool operator==(const Compare&, const Compare&) = default;
};

// Each list holds only the first items of a large transaction. The counts cover all items.
struct Transaction {
    std::vector<Compare> compares;
    std::vector<BasicOperation> success, failure;
    std::uint32_t compareCount = 0, successCount = 0, failureCount = 0;
    friend bool operator==(const Transaction&, const Transaction&) = default;
};

struct ConfChange {
    OperationKind kind = OperationKind::otherConfChange;
    std::uint64_t member = 0;
    friend bool operator==(const ConfChange&, const ConfChange&) = default;
};

struct Operation : BasicOperation {
    Operation() = default;
    explicit Operation(BasicOperation basic) : BasicOperation(std::move(basic)) {}

    std::int64_t number = 0;
    std::uint64_t member = 0;  // 0 if an old summary gives only the name
    std::string name;
    std::string peerUrls;                    // separated by commas
    std::vector<ConfChange> furtherChanges;  // the changes after the first when entering a joint configuration
    Shared<Transaction> transaction;         // empty for an old summary
    // This is set only if the fields above cannot reproduce the summary that an older or newer node sent.
    std::string originalSummary;
    friend bool operator==(const Operation&, const Operation&) = default;
};
using SharedOperation = Shared<Operation>;

// Keeps both ends of a long key, because keys often share a prefix.
inline std::string keyPreview(std::string_view key) {
    constexpr std::size_t kHalf = kOperationPreviewBytes / 2;
    if (key.size() <= kOperationPreviewBytes) return std::string(key);
    return std::string(key.substr(0, kHalf)).append(key.substr(key.size() - kHalf));
}
inline std::string valuePreview(std::string_view value) { return std::string(value.substr(0, kOperationPreviewBytes)); }

inline bool changesKeys(OperationKind kind) {
    return kind == OperationKind::put || kind == OperationKind::deleteRange || kind == OperationKind::txn;
}

// Returns the put of a transaction that only puts one key with a lease, which is how a lock is acquired. Otherwise
// null.
inline const BasicOperation* lockPutOf(const Operation& operation) {
    const Transaction& transaction = *operation.transaction;
    const bool isOnlyPut = transaction.success.size() == 1 && transaction.failure.empty() &&
                           transaction.success.front().kind == OperationKind::put &&
                           transaction.success.front().lease != 0;
    return isOnlyPut ? &transaction.success.front() : nullptr;
}

inline bool isMemberChange(OperationKind kind) {
    return kind >= OperationKind::addMember && kind <= OperationKind::updateMember;
}

}  // namespace raftarium::telemetry
