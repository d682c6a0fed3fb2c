// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The keys that a user may read, or those that he may write: what the permissions of his roles cover together. A range
// is covered as a whole, by one permission or by several that leave no gap.
#pragma once

#include "cluster/server/mvcc/txn/operations.h"

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::auth {

// As in the API: an empty end means the key alone, "\0" all keys from it on. False: it ends before it begins.
bool isRange(std::string_view key, std::string_view end);

class KeySpans {
public:
    // What is no range adds nothing; etcd 3.4 took such permissions.
    void add(std::string key, const std::string& end);
    // After the last add().
    void join();
    bool cover(const mvcc::KeyRange& range) const;

private:
    struct Span {
        std::string begin;
        std::string end;  // empty: all keys from `begin` on
    };
    std::vector<Span> m_spans;  // sorted; after join() without overlap
};

}  // namespace raftarium::auth
