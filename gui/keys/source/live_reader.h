// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LiveReader reads keys from a running cluster through etcd's API.
#pragma once

#include "gui/keys/source/key_reader.h"

#include <utility>

namespace raftarium::gui {

class LiveReader : public KeyReader {
public:
    // A Raftarium node lists a key's history faster through its admin socket. Pass an empty path for etcd.
    explicit LiveReader(client::EtcdClient& client, std::string adminSocket = {})
        : m_client(client), m_adminSocket(std::move(adminSocket)) {}

    base::Result<client::RangeResult> range(const std::string& key, const client::RangeOptions& options) const override;
    base::Result<StoredHistory> history(const std::string& key, std::size_t max,
                                        const client::KeyPast* known) const override;
    base::Result<StoredValue> value(const std::string& key, std::int64_t revision,
                                    std::int64_t compactRevision) const override;
    base::Result<KeyChanges> changes(std::int64_t from, std::size_t max) const override;
    std::int64_t compactRevision() const override;
    std::optional<std::int64_t> leaseTtlSeconds(std::int64_t lease) const override;

private:
    client::EtcdClient& m_client;
    std::string m_adminSocket;
};

}  // namespace raftarium::gui
