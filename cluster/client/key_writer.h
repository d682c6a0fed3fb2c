// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Writes many keys in as few transactions as etcd's limits allow (128 operations and 1.5 MiB by default). A transaction
// is done whole or not at all; several of them are not one. Calls block.
#pragma once

#include "cluster/base/result.h"
#include "cluster/client/etcd_types.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace raftarium::client {

struct KeyWrite {
    std::string key;
    std::optional<std::string> value;  // nullopt: the key is deleted
    // Only if the key was last changed at this revision; 0: only if it does not exist.
    std::optional<std::int64_t> modRevision;
    bool keepsLease = false;    // the lease of a key that exists stays attached
    std::int64_t lease = 0;     // else it gets this one; 0: none
    bool skipIfExists = false;  // an existing key is left as it is, and the other writes still happen
};

class KeyWriter {
public:
    // The limits of one transaction. Keys count twice, because a comparison may repeat them.
    static constexpr std::size_t kWritesMax = 100;
    static constexpr std::size_t kWriteBytesMax = 1 << 20;

    explicit KeyWriter(const ClientOptions& options);
    ~KeyWriter();

    // Sends a transaction as soon as there is enough for one. Errc::aborted: one of its keys had changed, and nothing
    // of it was written. After an error the writer is not used any more; what was written before stays.
    base::Status add(KeyWrite write);
    base::Status finish();  // sends the rest

    std::size_t written() const { return m_written; }
    std::size_t unconfirmed() const { return m_unconfirmed; }  // writes that may have happened despite an error
    const std::set<std::string>& skipped() const { return m_skipped; }  // see KeyWrite::skipIfExists
    std::int64_t revision() const { return m_revision; }                // of the store after the last transaction

private:
    struct Connection;
    base::Status send();

    const std::unique_ptr<Connection> m_connection;
    std::vector<KeyWrite> m_waiting;
    std::size_t m_waitingBytes = 0;
    std::size_t m_written = 0, m_unconfirmed = 0;
    std::set<std::string> m_skipped;
    std::int64_t m_revision = 0;
};

struct KeySpan {
    std::string key, rangeEnd;  // as in the API: an empty end means this key alone
};
struct SpansDeleted {
    std::int64_t revision = 0, keys = 0;
    bool refused = false;  // a key had changed: nothing was deleted
};
// Deletes at most 100 spans in one transaction. `unchangedSince`: only if none of their keys changed after this
// revision; 0: whenever they changed.
base::Result<SpansDeleted> deleteSpans(const ClientOptions& options, const std::vector<KeySpan>& spans,
                                       std::int64_t unchangedSince);

}  // namespace raftarium::client
