// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/key_fields.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <absl/strings/match.h>

#include <algorithm>
#include <unordered_map>

namespace raftarium::control {

FieldRole roleOfField(std::string_view name) {
    using enum FieldRole;
    static const std::unordered_map<std::string_view, FieldRole> kRoles = [] {
        std::unordered_map<std::string_view, FieldRole> roles{{"key", key},
                                                              {"key64", key64},
                                                              {"value", value},
                                                              {"value64", value64},
                                                              {"lease", lease},
                                                              {"certain", certain},
                                                              {"outcome_unknown", outcomeUnknown},
                                                              {"value_unknown", valueUnknown},
                                                              {"deleted", deleted},
                                                              {"other_values", otherValues},
                                                              {"flags", consulFlags},
                                                              {"header", header},
                                                              {"incomplete", incomplete},
                                                              {"kvs", kvs},
                                                              {"count", count},
                                                              {"more", more},
                                                              {"doubtful_keys", doubtfulKeys}};
        for (const char* each :
             {"create_revision", "mod_revision", "createrevision", "modrevision", "min_revision", "max_revision"})
            roles.emplace(each, etcdRevision);
        for (const char* each : {"version", "source", "index", "compacted", "user", "cause", "revoked_lease"})
            roles.emplace(each, etcdDetail);
        for (const char* each : {"createindex", "modifyindex", "lockindex"}) roles.emplace(each, consulIndex);
        return roles;
    }();
    const auto found = kRoles.find(absl::AsciiStrToLower(std::string(name)));
    return found == kRoles.end() ? unknown : found->second;
}

const KeyFileField* KeyFileObject::find(FieldRole role) const {
    const auto found = std::ranges::find(fields, role, &KeyFileField::role);
    return found == fields.end() ? nullptr : &*found;
}

bool KeyFileObject::says(FieldRole role, std::string_view text) const {
    return std::ranges::any_of(fields, [&](const KeyFileField& field) {
        return field.role == role && absl::EqualsIgnoreCase(field.text, {text.data(), text.size()});
    });
}

std::optional<std::string> strictBase64(const std::string& text) {
    std::string bytes;
    if (!absl::Base64Unescape(text, &bytes) || absl::Base64Escape(bytes) != text) return std::nullopt;
    return bytes;
}

}  // namespace raftarium::control
