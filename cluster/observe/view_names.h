// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header lists the names by which lessons, recordings and the command line refer to the stage's views and their
// layers. resources/lessons/README.md says what each layer shows.
#pragma once

#include "cluster/observe/target.h"

#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::observe {

inline constexpr std::array<std::string_view, 6> kViewNames{"ring", "logs", "space-time", "store", "watch", "disk"};

inline constexpr std::array<std::string_view, 11> kStoreLayers{"chart",   "versions",   "transactions", "generations",
                                                               "leases",  "compaction", "read",         "index",
                                                               "backend", "size",       "rebuild"};
inline constexpr std::array<std::string_view, 7> kWatchLayers{"stream", "keys",   "synced",    "unsynced",
                                                              "victim", "queues", "compaction"};
inline constexpr std::array<std::string_view, 10> kDiskLayers{"request", "entry",  "tape",   "commit",   "cache",
                                                              "restart", "stores", "record", "snapshot", "nodes"};

inline std::span<const std::string_view> layersOfView(std::string_view view) {
    if (view == "store") return kStoreLayers;
    if (view == "watch") return kWatchLayers;
    if (view == "disk") return kDiskLayers;
    return {};
}

// The view that goes with a caption. gui/kit/canvas/stage_view.h explains the options.
struct ViewChoice {
    std::string view;  // one of kViewNames, or empty if none was recorded
    std::string node;  // the name of the selected node
    std::vector<std::string> layers;
    std::string accent;
    std::vector<std::string> keys;
    std::string pendingRequest;     // shown only while the caption's question is open
    std::vector<Target> targets{};  // shown only with the caption itself
    friend bool operator==(const ViewChoice&, const ViewChoice&) = default;
};

}  // namespace raftarium::observe
