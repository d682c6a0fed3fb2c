// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LiveReader reads keys from a running cluster through etcd's API.
#pragma once

#include "cluster/control/keys/key_reader.h"

#include <utility>

namespace raftarium::keys {

class LiveReader : public KeyReader {
public:
    // To filter a range by revision, etcd reads every value in it, regardless of the limit.
    static constexpr std::int64_t kFilteredKeysMax = 5000;

    // A Raftarium node lists a key's history faster through its admin socket. Pass an empty path for etcd.
    explicit LiveReader(client::EtcdClient& client, std::string adminSocket = {}, std::string keyPrefix = {})
        : m_client(client), m_adminSocket(std::move(adminSocket)), m_keyPrefix(std::move(keyPrefix)) {}

    // Without an admin socket, a revision filter on more than kFilteredKeysMax keys is an error.
    base::Result<client::RangeResult> range(const std::string& key, const client::RangeOptions& options) const override;
    base::Result<StoredHistory> history(const std::string& key, std::size_t max, const client::KeyPast* known,
                                        std::int64_t scanFrom, std::int64_t upTo = 0) const override;
    base::Result<StoredValue> value(const std::string& key, std::int64_t revision,
                                    std::int64_t compactRevision) const override;
    base::Result<KeyChanges> changesUpTo(std::int64_t revision) const override;
    std::int64_t compactRevision() const override;
    LeaseTime leaseTime(std::int64_t lease) const override;
    std::string keyPrefix() const override { return m_keyPrefix; }

private:
    client::EtcdClient& m_client;
    std::string m_adminSocket, m_keyPrefix;
};

}  // namespace raftarium::keys
