// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/host/view_registry.h"

#include "cluster/observe/view_names.h"
#include "gui/views/disk/disk_view.h"
#include "gui/views/logs/logs_view.h"
#include "gui/views/ring/ring_view.h"
#include "gui/views/spacetime/spacetime_view.h"
#include "gui/views/store/store_view.h"
#include "gui/views/watch/watch_view.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace raftarium::gui {
namespace {

constexpr std::array<ViewEntry, observe::kViewNames.size()> kRegisteredViews{{
    {"ring", [] { return QCoreApplication::translate("Views", "Ring"); }, makeRingView},
    {"logs", [] { return QCoreApplication::translate("Views", "Logs"); }, makeLogsView},
    {"space-time", [] { return QCoreApplication::translate("Views", "Space-time"); }, makeSpaceTimeView},
    {"store", [] { return QCoreApplication::translate("Views", "Store"); }, makeStoreView, true},
    {"watch", [] { return QCoreApplication::translate("Views", "Watch"); }, makeWatchView, true},
    {"disk", [] { return QCoreApplication::translate("Views", "Disk"); }, makeDiskView, true},
}};
static_assert(std::equal(kRegisteredViews.begin(), kRegisteredViews.end(), observe::kViewNames.begin(),
                         [](const ViewEntry& entry, std::string_view name) { return entry.name == name; }));

}  // namespace

std::span<const ViewEntry> stageViews() { return kRegisteredViews; }

const ViewEntry* findView(std::string_view name) {
    for (const ViewEntry& entry : kRegisteredViews)
        if (entry.name == name) return &entry;
    return nullptr;
}

}  // namespace raftarium::gui
