// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/power_off.h"

#include "cluster/control/client/admin_client.h"
#include "cluster/control/supervisor/wal_cut.h"

#include <future>
#include <map>
#include <mutex>

namespace raftarium::control {
namespace power_off {
namespace {

struct WalProgress {
    observe::WalOffset written, synced;
    std::uint64_t syncedIndex = 0;
};
using WalProgressByNode = std::map<std::size_t, WalProgress>;

// Every telemetry stream starts with the node's full state.
std::optional<WalProgress> walProgressOf(const NodeSpec& node) {
    constexpr std::chrono::seconds kTimeout{2};
    std::promise<std::optional<WalProgress>> promise;
    std::once_flag once;
    client::TelemetryStream::Callbacks callbacks;
    callbacks.onEvents = [&](std::uint64_t, const std::vector<observe::Event>& events) {
        std::optional<WalProgress> progress;
        const auto* const full =
            events.empty() ? nullptr : std::get_if<observe::Shared<observe::FullState>>(&events.front().kind);
        if (full != nullptr && (*full)->wal) {
            const observe::WalTail& wal = *(*full)->wal;
            progress = {{wal.written.segment, wal.written.offset},
                        {wal.syncedSegment, wal.syncedOffset},
                        (*full)->durableIndex};
        }
        std::call_once(once, [&] { promise.set_value(progress); });
    };
    std::future<std::optional<WalProgress>> future = promise.get_future();
    const auto stream = client::TelemetryStream::open("unix:" + node.adminSocket, node.id, std::move(callbacks));
    return future.wait_for(kTimeout) == std::future_status::ready ? future.get() : std::nullopt;
}

WalProgressByNode walProgressOf(const NodeTable& table) {
    WalProgressByNode all;
    const std::vector<NodeEntry> nodes = table.nodes();
    for (std::size_t index = 0; index < nodes.size(); ++index)
        if (nodes[index].state == observe::ProcessState::running)
            if (const auto progress = walProgressOf(nodes[index].spec)) all[index] = *progress;
    return all;
}

// A synced offset is only final if no fsync is in progress, because the node could acknowledge a write before it dies.
// Once the paused cluster has settled, the fsync of everything written earlier has finished or waits for the clock. So
// a node qualifies if it has written nothing since then, which cutWal() checks again when the process is frozen.
base::Result<WalProgressByNode> finalWalProgress(const NodeTable& table, const ClockDriver::Advance& advance) {
    if (auto settled = advance(0); !settled) return settled.error();
    const WalProgressByNode before = walProgressOf(table);
    if (auto settled = advance(0); !settled) return settled.error();
    WalProgressByNode after = walProgressOf(table);
    std::erase_if(after, [&before](const auto& node) {
        return !before.contains(node.first) || before.at(node.first).written != node.second.written;
    });
    return after;
}

// A node without an entry in `wals` keeps its whole WAL, as if its last fsync had just finished.
base::Status killAndCut(NodeTable& table, Processes& processes, const WalProgressByNode& wals) {
    base::Status status;
    const base::Status killed = processes.killAll([&](std::size_t index, bool frozen) {
        std::uint64_t syncedIndex = 0;
        if (const auto wal = wals.find(index); frozen && wal != wals.end()) {
            const auto cut = cutWal(table.at(index).spec.dataDir, wal->second.synced, wal->second.written);
            if (!cut) status = cut.error();
            if (cut && *cut) syncedIndex = wal->second.syncedIndex;
        }
        table.expectPowerFailure(index, syncedIndex);
    });
    return killed ? status : killed;
}

}  // namespace
}  // namespace power_off

base::Status powerOff(NodeTable& table, Processes& processes, ClockDriver& clock) {
    if (!table.clock()->isShared()) return power_off::killAndCut(table, processes, {});
    return clock.whilePaused([&](const ClockDriver::Advance& advance) {
        // A cluster under load may never settle, but it must lose its power all the same.
        const auto wals = power_off::finalWalProgress(table, advance);
        return power_off::killAndCut(table, processes, wals ? *wals : power_off::WalProgressByNode());
    });
}

}  // namespace raftarium::control
