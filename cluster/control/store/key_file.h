// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write and read key files. A file is written as one JSON object per line,
// {"key":"app/theme","value":"dark"}, with Base64 in "key64" or "value64" for bytes that are not UTF-8. It is read from
// JSON in any of these shapes, with field names in any letter case:
//   * such rows, with any line breaks, also in a list
//   * a map of keys to values: {"app/theme":"dark","app/size":12}
//   * the output of `etcdctl get -w json` or `raftariumctl db get -w json`, or its rows, with Base64 keys and values
//   * the output of `consul kv export` or of Consul's HTTP API, with Base64 values
// Numbers and booleans are values as they are written. A file that can be read in two ways is rejected.
#pragma once

#include "cluster/common/base/result.h"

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
    bool deleted = false, valueUnknown = false;
    bool doubtful = false;                   // the file does not vouch for the value
    bool mayBeUnlisted = false;              // a doubtful key may also have had a state that is not listed here
    std::vector<std::string> otherValues{};  // of a doubtful key
    bool mayBeDeleted = false;               // likewise
    // An omitted value equals an empty one.
    friend bool operator==(const StoredKey& a, const StoredKey& b) {
        return a.key == b.key && a.value == b.value && a.hadLease == b.hadLease;
    }
};

struct KeyFile {
    std::vector<StoredKey> keys;       // in the file's order, including repeated keys
    base::Text format;                 // how the file was understood
    std::vector<base::Text> notes;     // name whatever else the file contains
    std::vector<base::Text> doubts{};  // why the file may be incomplete, or may have been misread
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
// Returns the whole file, or an error that names the line, what is wrong with it, and what can be read.
base::Result<KeyFile> readKeyFile(const std::string& path);
base::Result<KeyFile> readKeys(std::istream& in, const std::string& path);

}  // namespace raftarium::control
