// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Keys and values in a file. It is written as one JSON object a line, {"key":"app/theme","value":"dark"}; what is no
// valid UTF-8 stands as Base64 in "key64" or "value64". Read is whatever JSON holds keys and values:
//   * such objects, with any line breaks, also in a list
//   * an object with a field for each key: {"app/theme":"dark","app/size":12}
//   * what `etcdctl get --prefix -w json` prints, or a part of it: there keys and values are Base64
// Numbers and booleans are values as they are written. An object with one of the fields key, key64, value or value64 is
// of the first kind. Of several rows with one key the last one counts.
#pragma once

#include "cluster/base/result.h"

#include <cstdint>
#include <istream>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::control {

struct StoredKey {
    std::string key, value;
    bool hadLease = false;      // when it was written into the file
    bool valueOmitted = false;  // etcdctl omits an empty value, and all values with --keys-only
    // An omitted value equals an empty one.
    friend bool operator==(const StoredKey& a, const StoredKey& b) {
        return a.key == b.key && a.value == b.value && a.hadLease == b.hadLease;
    }
};

// A BytesField holds any bytes in a JSON string. If they are not UTF-8, the text is Base64 and the name ends in 64.
struct BytesField {
    template <typename Json>
    void addTo(Json& object) const {
        object[name] = text;
    }

    std::string name, text;
};
BytesField bytesField(const std::string& name, std::string_view bytes);

std::string keyFileLine(std::string_view key, std::string_view value, std::int64_t lease);  // with its newline
// The whole file, or an error that names the line, what is wrong with it, and what can be read. `truncated` is set if
// etcdctl printed only some of the keys.
base::Result<std::vector<StoredKey>> readKeyFile(const std::string& path, bool* truncated = nullptr);
base::Result<std::vector<StoredKey>> readKeys(std::istream& in, const std::string& path, bool* truncated = nullptr);

}  // namespace raftarium::control
