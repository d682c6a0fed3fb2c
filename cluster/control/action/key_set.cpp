// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/action/key_set.h"

#include "cluster/common/base/byte_text.h"

#include <utility>

namespace raftarium::control {

std::string keySetWord(const KeySet& set) {
    std::string word = base::byteText(set.key);
    if (set.prefix)
        word += '*';
    else if (word.ends_with('*'))
        word.replace(word.size() - 1, 1, "\\x2a");
    if (set.except) return "!" + word;
    if (word.starts_with('!')) word.replace(0, 1, "\\x21");
    return word;
}

std::optional<KeySet> parseKeySet(std::string_view word) {
    const bool except = word.starts_with('!');
    if (except) word.remove_prefix(1);
    const bool prefix = word.ends_with('*');
    if (prefix) word.remove_suffix(1);
    auto key = base::bytesOfText(word);
    if (!key) return std::nullopt;
    return KeySet{std::move(*key), prefix, except};
}

}  // namespace raftarium::control
