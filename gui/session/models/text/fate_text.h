// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// fateSentence() says what became of an entry in one node's WAL, in the same words as the entry's card on the stage.
#pragma once

#include "cluster/inspect/wal/record_fate.h"

#include <QString>

namespace raftarium::gui {

struct KnownFate {
    inspect::WalEvidence files;
    std::optional<telemetry::EntryFate> reported;

    inspect::RecordFate kind() const { return inspect::recordFate(files, reported); }
};

QString fateSentence(const KnownFate& fate);

}  // namespace raftarium::gui
