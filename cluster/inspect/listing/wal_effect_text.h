// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// effectSentence() says what an entry's request does, or why it does nothing. It leaves the keys to EntryEffect.
#pragma once

#include "cluster/inspect/listing/wal_summary.h"

namespace raftarium::inspect {

base::Text effectSentence(WalType type, const std::optional<EntryOutcome>& outcome, const std::string& user = {});

}  // namespace raftarium::inspect
