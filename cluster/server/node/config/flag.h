// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One row of the table of flags (flag_table.h), and functions that read a value into a field. Error texts only name
// what is allowed.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/node/config/config.h"
#include "cluster/server/node/config/flag_values.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::node {

// What a flag is called besides its name.
struct FlagNames {
    bool experimental = false;    // also with "experimental-" before it, or without that
    const char* older = nullptr;  // another name
    const char* gate = nullptr;   // of the same switch in --feature-gates
};

// A flag of etcd's that changes nothing here: what it asks for is so anyway, or is not done.
struct WithoutEffect {
    enum class Value : std::uint8_t { text, boolean, number, duration, any };
    Value value = Value::text;
    // Values that ask for nothing else than what this program does.
    std::vector<std::string_view> plain = {};
    // What a member with another value does all the same, for a warning. Empty: nobody would notice.
    const char* instead = "";
};

struct Flag {
    const char* name;  // as etcd 3.6 has it, if both have it
    const char* group;
    const char* meaning;
    bool boolean = false;
    // Reads `value` into the configuration. Null: see `withoutEffect`.
    base::Status (*set)(Config& config, const std::string& value) = nullptr;
    FlagNames names = {};
    std::optional<WithoutEffect> withoutEffect = {};

    bool isCalled(std::string_view other) const;
    // Its names, with dashes; the first one is `name`.
    std::vector<std::string> allNames() const;
};

template <typename T>
base::Status setNumber(T& target, const std::string& value, std::int64_t low, std::int64_t high) {
    const auto number = parseWholeNumber(value, low, high);
    if (!number) return number.error();
    target = static_cast<T>(*number);
    return {};
}
base::Status setDuration(base::Nanoseconds& target, const std::string& value);  // not negative
base::Status setBoolean(bool& target, const std::string& value);
inline base::Status setPath(std::string& target, const std::string& value) { return target = value, base::Status(); }
base::Status setNames(std::vector<std::string>& target, const std::string& value);  // none if the value is empty
// Each URL once. If the value is empty, the default stays, as in etcd.
base::Status setUrls(std::vector<std::string>& target, const std::string& value, UrlUse use);
// --ca-file of etcd 2, which also makes clients show a certificate.
base::Status setOlderCa(tls::Settings& tls, const std::string& value);
base::Status setOneOf(std::string& target, const std::string& value, const std::vector<std::string>& allowed);

}  // namespace raftarium::node
