// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/storage/storage_figures.h"

#include <algorithm>

namespace raftarium::gui {

namespace {
constexpr double kWorthIt = 0.05;                 // of the file: less is not worth a step
constexpr std::uint64_t kEmptyStore = 36 * 1024;  // what is in use of a store without keys

std::uint64_t usedOf(const client::StorageFigures& figures) { return std::min(figures.sizeInUse, figures.size); }
}  // namespace

// The parts are estimates, or a little younger than the file: this fits them to it, too.
double bytesInFile(const client::StorageFigures& figures) {
    std::uint64_t rows = 0;
    for (const client::StoragePart& part : figures.parts) rows += part.newestBytes + part.oldBytes;
    const std::uint64_t used = usedOf(figures);
    if (rows == 0 || rows >= used) return rows == 0 ? 1 : static_cast<double>(used) / static_cast<double>(rows);
    return std::max(1.0, static_cast<double>(used - std::min(used, kEmptyStore)) / static_cast<double>(rows));
}

StorageBar barOf(const client::StorageFigures& figures) {
    double newest = 0, old = 0;
    for (const client::StoragePart& part : figures.parts) {
        newest += static_cast<double>(part.newestBytes);
        old += static_cast<double>(part.oldBytes);
    }
    StorageBar bar;
    const std::uint64_t used = usedOf(figures);
    const double share = bytesInFile(figures);
    bar.newest = std::min(used, static_cast<std::uint64_t>(newest * share));
    bar.old = std::min(used - bar.newest, static_cast<std::uint64_t>(old * share));
    bar.other = used - bar.newest - bar.old;
    bar.free = figures.size - used;
    return bar;
}

StorageBar compacted(StorageBar bar) {
    bar.free += bar.old;
    bar.old = 0;
    return bar;
}

StorageBar defragmented(StorageBar bar) {
    bar.free = 0;
    return bar;
}

StorageStep nextStep(const StorageBar& bar, std::uint64_t quota, bool alarm) {
    const double whole = static_cast<double>(std::max<std::uint64_t>(1, std::max(bar.size(), quota)));
    if (!alarm && (quota == 0 || static_cast<double>(bar.size()) < 0.8 * whole)) return StorageStep::none;
    if (static_cast<double>(bar.old) > kWorthIt * whole) return StorageStep::compact;
    if (static_cast<double>(bar.free) > kWorthIt * whole) return StorageStep::defragment;
    // Full of newest versions: the alarm would come back at once.
    return alarm && static_cast<double>(bar.size()) < (1 - kWorthIt) * whole ? StorageStep::disarm : StorageStep::none;
}

}  // namespace raftarium::gui
