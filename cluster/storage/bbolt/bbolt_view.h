// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BboltView gives random access to a bbolt file that no process is writing. Like BboltReader it checks every offset.
// A ReadView cannot return errors, so damage ends the call early and is reported by error().
#pragma once

#include "cluster/base/result.h"
#include "cluster/mvcc/backend/backend.h"
#include "cluster/storage/bbolt/bbolt_reader.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::storage {

class BboltView final : public mvcc::ReadView {
public:
    static base::Result<std::unique_ptr<BboltView>> open(const std::string& path);
    BboltView(const BboltView&) = delete;
    BboltView& operator=(const BboltView&) = delete;
    ~BboltView() override;

    std::optional<std::string_view> get(mvcc::Bucket bucket, std::string_view key) override;
    void scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) override;

    const std::optional<base::Error>& error() const { return m_error; }  // the first damage found
    // Stops counting the pages read so far as this process's memory. Keys and values stay valid.
    void releasePages();

private:
    struct Scan;
    BboltView(std::unique_ptr<BboltReader> reader, std::string_view map) : m_reader(std::move(reader)), m_map(map) {}

    // These return false to end the scan.
    bool scanPageAt(std::uint64_t id, int depth, Scan& scan);
    bool scanPage(std::string_view page, std::uint64_t id, int depth, Scan& scan);
    bool fail(base::Error error);

    std::unique_ptr<BboltReader> m_reader;
    std::string_view m_map;
    std::optional<base::Error> m_error;
};

}  // namespace raftarium::storage
