// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Transactions of etcd's API: if all comparisons hold the first operations are done, else the others, at one revision.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace raftarium::client {

struct TxnCompare {
    enum class Target : std::uint8_t { version, created, modified, value, lease };  // numbers of the API
    enum class Result : std::uint8_t { equal, greater, less, notEqual };

    std::string key;
    Target target = Target::version;
    Result result = Result::equal;
    std::int64_t number = 0;  // all but values
    std::string value;
    std::string rangeEnd{};  // if set, the comparison must hold for every key in the range
};
struct TxnGet {
    std::string key;
    RangeOptions options;
};
struct TxnPut {
    std::string key, value;
    PutOptions options;
};
struct TxnDelete {
    std::string key, rangeEnd;
    bool prevKv = false;
};
using TxnOp = std::variant<TxnGet, TxnPut, TxnDelete>;

struct Txn {
    std::vector<TxnCompare> compares;
    std::vector<TxnOp> success, failure;
};
struct TxnResult {
    Header header;
    bool succeeded = false;
    std::vector<std::variant<RangeResult, PutResult, DeleteResult>> responses;
};

inline constexpr std::size_t kMaxTxnOperations = 100;  // etcd's default limit is 128
// Returns true if the server or gRPC rejected a request for its size or its number of operations.
bool isTooLarge(const base::Error& error);

// Sends transactions as writes are sent (etcd_client.h), or as reads if they only read.
class TxnClient {
public:
    static std::unique_ptr<TxnClient> create(const ClientOptions& options);
    virtual ~TxnClient() = default;
    virtual base::Result<TxnResult> run(const Txn& txn) = 0;
};

}  // namespace raftarium::client
