// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These types say what the Store view shows, apart from where it goes: the layers, and the chart's rows and columns.
#pragma once

#include "gui/views/store/store_canvas.h"

namespace raftarium::gui::storeview {

struct Layers {
    bool chart = false, versions = false, transactions = false, generations = false, leases = false;
    bool compaction = false, read = false, index = false, backend = false, size = false;
};

struct Scene {
    const observe::NodeState& node;
    const observe::StoreModel& model;
    Layers layers;
    std::int64_t revision = 1;
    std::int64_t compacted = 0;              // 0 if there is no boundary to show
    const observe::KeyRead* read = nullptr;  // null while a request is pending
    bool showsRemoved = false;

    bool shows(const observe::StoreRow& row) const { return showsRemoved || !row.removed; }
    bool isFound(const observe::StoreRow& row) const;  // by the read
};
Scene sceneOf(const ViewInput& input, const observe::NodeState& node);

// Explains why the chart has no rows.
QString noKeysText(const Scene& scene);

// A cell is a run of revisions in which a key does not change.
struct Cell {
    enum class Kind : std::uint8_t { value, tombstone, absent, unknown };
    Kind kind = Kind::unknown;
    std::int64_t first = 0, last = 0;
    const observe::StoreRow* row = nullptr;  // of a value or a tombstone
};

struct KeyRow {
    std::string_view key;
    std::vector<Cell> cells;  // ascending; compacted revisions without a row have no cell
};
KeyRow keyRowOf(const Scene& scene, std::string_view key);

struct KeyFold {
    std::string id;
    QString text;
};

struct Rows {
    std::vector<KeyRow> keys;    // in the order in which they first appeared
    std::vector<KeyFold> folds;  // all in one row
};
Rows chooseRows(const ViewInput& input, const Scene& scene, std::size_t maxKeys);

struct Column {
    std::int64_t first = 0, last = 0;
    std::string fold{};  // what a click opens or closes
    qreal left = 0, width = 0;
    bool isFolded() const { return first != last; }
};
// The columns cover all revisions.
std::vector<Column> chooseColumns(const ViewInput& input, const Scene& scene, const Rows& rows, std::size_t maxColumns);

}  // namespace raftarium::gui::storeview
