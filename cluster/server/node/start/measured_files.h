// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A file system that measures how long writing the log and the snapshots of the log takes. It tells them by their names
// (.wal, .snap), so that the storage layer knows nothing of it.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/file_system.h"
#include "cluster/server/node/figures.h"
#include "cluster/server/node/start/disk_gate.h"

namespace raftarium::node {

class MeasuredFiles final : public base::FileSystem {
public:
    // All must outlive this, and this its files. `disk` is asked before each sync of a log file; null: nobody is.
    MeasuredFiles(base::FileSystem& files, const base::Clock& clock, Figures& figures, DiskGate* disk = nullptr)
        : m_files(files), m_clock(clock), m_figures(figures), m_disk(disk) {}

    base::Result<std::unique_ptr<base::File>> open(const std::string& path, base::OpenMode mode,
                                                   unsigned permissions) override;
    base::Result<std::vector<std::string>> list(const std::string& directory) override {
        return m_files.list(directory);
    }
    bool exists(const std::string& path) override { return m_files.exists(path); }
    base::Status createDirectories(const std::string& path, unsigned permissions) override {
        return m_files.createDirectories(path, permissions);
    }
    base::Status rename(const std::string& from, const std::string& to) override { return m_files.rename(from, to); }
    base::Status remove(const std::string& path) override { return m_files.remove(path); }
    base::Status removeAll(const std::string& path) override { return m_files.removeAll(path); }
    base::Status syncDirectory(const std::string& path) override { return m_files.syncDirectory(path); }

private:
    base::FileSystem& m_files;
    const base::Clock& m_clock;
    Figures& m_figures;
    DiskGate* const m_disk;
};

}  // namespace raftarium::node
