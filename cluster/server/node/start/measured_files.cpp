// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/start/measured_files.h"

#include <utility>

namespace raftarium::node {
namespace {

class MeasuredFile : public base::File {
public:
    MeasuredFile(std::unique_ptr<base::File> file, const base::Clock& clock)
        : m_file(std::move(file)), m_clock(clock) {}

    base::Status writeAt(std::uint64_t offset, std::string_view data) override { return m_file->writeAt(offset, data); }
    base::Result<std::string> readAt(std::uint64_t offset, std::size_t size) const override {
        return m_file->readAt(offset, size);
    }
    base::Status readInto(std::uint64_t offset, std::size_t size, std::string& data) const override {
        return m_file->readInto(offset, size, data);
    }
    base::Result<std::uint64_t> size() const override { return m_file->size(); }
    base::Status truncate(std::uint64_t size) override { return m_file->truncate(size); }
    base::Status preallocate(std::uint64_t size) override { return m_file->preallocate(size); }
    base::Status syncData() override { return m_file->syncData(); }
    base::Status sync() override { return m_file->sync(); }
    base::Status tryLock() override { return m_file->tryLock(); }
    void renamedTo(const std::string& path) override { m_file->renamedTo(path); }

protected:
    template <typename Work>
    base::Status measured(Histogram& histogram, Work work) {
        const base::Nanoseconds start = m_clock.monotonicNow();
        base::Status status = work();
        histogram.observeNs(m_clock.monotonicNow() - start);
        return status;
    }
    const std::unique_ptr<base::File> m_file;
    const base::Clock& m_clock;
};

class WalFile final : public MeasuredFile {
public:
    WalFile(std::unique_ptr<base::File> file, const base::Clock& clock, Figures& figures, DiskGate* disk,
            std::string path)
        : MeasuredFile(std::move(file), clock), m_figures(figures), m_disk(disk), m_path(std::move(path)) {}
    base::Status writeAt(std::uint64_t offset, std::string_view data) override {
        m_figures.walBytes.add(data.size());
        return measured(m_figures.walWrite, [&] { return m_file->writeAt(offset, data); });
    }
    base::Status syncData() override {
        return gated([&] { return m_file->syncData(); });
    }
    base::Status sync() override {
        return gated([&] { return m_file->sync(); });
    }
    void renamedTo(const std::string& path) override {
        m_path = path;
        m_file->renamedTo(path);
    }

private:
    template <typename Work>
    base::Status gated(Work work) {
        return measured(m_figures.walSync, [&]() -> base::Status {
            if (m_disk != nullptr) {
                if (auto passed = m_disk->beforeSync(m_path); !passed) return passed;
            }
            return work();
        });
    }

    Figures& m_figures;
    DiskGate* const m_disk;
    std::string m_path;
};

// It lives while a snapshot is written.
class SnapshotFile final : public MeasuredFile {
public:
    SnapshotFile(std::unique_ptr<base::File> file, const base::Clock& clock, Figures& figures)
        : MeasuredFile(std::move(file), clock), m_figures(figures), m_openedNs(clock.monotonicNow()) {}
    ~SnapshotFile() override { m_figures.snapshotSave.observeNs(m_clock.monotonicNow() - m_openedNs); }
    base::Status sync() override {
        return measured(m_figures.snapshotSync, [&] { return m_file->sync(); });
    }

private:
    Figures& m_figures;
    const base::Nanoseconds m_openedNs;
};

}  // namespace

base::Result<std::unique_ptr<base::File>> MeasuredFiles::open(const std::string& path, base::OpenMode mode,
                                                              unsigned permissions) {
    auto file = m_files.open(path, mode, permissions);
    if (!file || mode == base::OpenMode::read) return file;
    // Segments are made ahead under the names 0.tmp and 1.tmp.
    if (path.ends_with(".wal") || path.ends_with("/0.tmp") || path.ends_with("/1.tmp"))
        return std::unique_ptr<base::File>(
            std::make_unique<WalFile>(std::move(*file), m_clock, m_figures, m_disk, path));
    if (path.ends_with(".snap.tmp"))
        return std::unique_ptr<base::File>(std::make_unique<SnapshotFile>(std::move(*file), m_clock, m_figures));
    return file;
}

}  // namespace raftarium::node
