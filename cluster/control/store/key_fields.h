// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A KeyFileObject is one JSON object of a key file as it was written, before anything decides what it means.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::control {

// What a field's name would mean in a row or a response. In a map, every name is a key.
enum class FieldRole : std::uint8_t {
    unknown,
    key,
    key64,
    value,
    value64,
    lease,
    certain,
    outcomeUnknown,
    valueUnknown,
    deleted,
    otherValues,
    etcdRevision,
    etcdDetail,
    consulFlags,
    consulIndex,
    header,
    incomplete,
    kvs,
    count,
    more,
    doubtfulKeys,
};
FieldRole roleOfField(std::string_view name);

struct KeyFileObject {
    enum class Place : std::uint8_t { top, list, kvs, field };
    struct Field {
        enum class Kind : std::uint8_t { text, null, object, list };
        bool isNested() const { return kind >= Kind::object; }

        std::string name, text{};
        FieldRole role = FieldRole::unknown;
        Kind kind = Kind::null;
        std::vector<KeyFileObject> objects{};  // inside a header, a list of doubtful keys or a list of other values
    };

    const Field* find(FieldRole role) const;
    bool says(FieldRole role, std::string_view text) const;  // in any letter case

    std::size_t line = 0;  // where it begins
    Place place = Place::top;
    std::vector<Field> fields{};
};
using KeyFileField = KeyFileObject::Field;

// Accepts only what an encoder writes. Many short words are that too.
std::optional<std::string> strictBase64(const std::string& text);

}  // namespace raftarium::control
