// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/history/version_rows.h"

#include "cluster/common/base/lease_id.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

VersionRow versionRowAt(version_kind::Kind kind, std::int64_t revision) {
    VersionRow row;
    row.kind = kind;
    row.revision = static_cast<double>(revision);
    return row;
}

// `older` is the change before `change`, or null.
VersionRow generationRow(const client::KeyValue& change, const client::KeyValue* older, int number) {
    VersionRow row = versionRowAt(version_kind::Generation, change.modRevision);
    row.generation = number;
    row.deleted = change.version == 0 ? row.revision : 0;
    row.created = static_cast<double>(change.version == 0 && older ? older->createRevision : change.createRevision);
    return row;
}

VersionRow changeRow(const client::KeyValue& change, const client::KeyValue* older) {
    VersionRow row =
        versionRowAt(change.version == 0 ? version_kind::Tombstone : version_kind::Put, change.modRevision);
    row.version = static_cast<double>(change.version);
    if (older && older->version != 0 && change.version != 0 && change.version != 1)
        row.previous = static_cast<double>(older->modRevision);
    row.afterGap = older && row.previous > 0 && older->version > 0 && change.version != older->version + 1;
    if (change.lease != 0) row.lease = QString::fromStdString(base::leaseIdText(change.lease));
    return row;
}

}  // namespace

std::vector<VersionRow> versionRows(const client::KeyPast& past) {
    std::vector<VersionRow> rows;
    const auto& changes = past.changes;
    if (changes.empty()) return rows;
    if (past.upTo != 0) rows.push_back(versionRowAt(version_kind::Newer, 0));
    int generation = 1 + static_cast<int>(std::count_if(changes.begin() + 1, changes.end(),
                                                        [](const auto& change) { return change.version == 0; }));
    bool boundaryPending = past.compactRevision > 0;
    for (std::size_t i = 0; i < changes.size(); ++i) {
        const client::KeyValue& change = changes[i];
        // A transaction can change a key twice. Only its last change can be read.
        if (i > 0 && changes[i - 1].modRevision == change.modRevision) continue;
        const client::KeyValue* older = i + 1 < changes.size() ? &changes[i + 1] : nullptr;
        if (i == 0 || change.version == 0) rows.push_back(generationRow(change, older, past.whole ? generation-- : 0));
        if (change.modRevision <= past.compactRevision && std::exchange(boundaryPending, false))
            rows.push_back(versionRowAt(version_kind::Compaction, past.compactRevision));
        rows.push_back(changeRow(change, older));
    }
    if (!past.whole)
        rows.push_back(versionRowAt(version_kind::Older, 0));
    else if (boundaryPending)
        rows.push_back(versionRowAt(version_kind::Compaction, past.compactRevision));
    return rows;
}

}  // namespace raftarium::gui
