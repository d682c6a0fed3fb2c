// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the words of an action (key_set.h) come to in the API: pieces of the order of all keys.
#pragma once

#include "cluster/control/action/key_set.h"
#include "cluster/control/client/key_writer.h"

#include <vector>

namespace raftarium::control {

bool selects(const std::vector<KeySet>& sets, std::string_view key);
std::string commonPrefix(const std::vector<KeySet>& sets);  // of all keys that the sets can select

// Without overlaps, in the order of the keys. Empty: the words name no key, or leave out all that they name.
std::vector<client::KeySpan> spansOf(const std::vector<KeySet>& sets);

}  // namespace raftarium::control
