// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The registry lists every stage view. The window, the command line, the exporters and the HTML player take the names,
// titles and order of the views from it. It compiles against the Qt stand-in in gui/export/page/standin.
#pragma once

#include "gui/kit/canvas/stage_view.h"

#include <memory>
#include <span>
#include <string_view>

namespace raftarium::gui {

struct ViewEntry {
    std::string_view name;  // as in lessons, recordings and --view
    QString (*title)();     // in the current language
    std::unique_ptr<StageView> (*create)();
    bool showsStorage = false;  // it shows the inside of one node instead of Raft across the cluster
};

std::span<const ViewEntry> stageViews();           // in the order of observe::kViewNames
const ViewEntry* findView(std::string_view name);  // null if there is no such view

}  // namespace raftarium::gui
