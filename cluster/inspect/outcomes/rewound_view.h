// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RewoundView shows a store without the changes to keys after a revision. Only keys have a history, so users and roles
// stay as they are. A lease that a key needs, but that was revoked later, is granted again for an hour.
#pragma once

#include "cluster/inspect/outcomes/replayed_store.h"

namespace raftarium::inspect {

class RewoundView final : public mvcc::ReadView, private mvcc::KeyValueSink {
public:
    static base::Result<std::unique_ptr<mvcc::ReadView>> of(ReplayedStore& store, std::int64_t revision);

    std::optional<std::string_view> get(mvcc::Bucket bucket, std::string_view key) override;
    void scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) override;

private:
    RewoundView(ReplayedStore& store, std::int64_t revision)
        : m_latest(store.backend().readView()), m_withLeases(m_latest.get()), m_end({revision + 1, 0}, false) {}
    void add(const mvcc::KeyValueView& kv) override;

    std::unique_ptr<mvcc::ReadView> m_latest;
    OverlayBackend m_withLeases;
    mvcc::RowKey m_end;
};

}  // namespace raftarium::inspect
