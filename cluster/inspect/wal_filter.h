// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalFilter selects WAL records. A filter is a list of conditions separated by spaces, all of which must hold:
//
//   nginx             the summary, a key or a value contains the text, ignoring ASCII case
//   key:/registry     a key contains the text, or a key range includes it
//   type:put,txn      the record has one of these types (kWalTypeNames), or is any log entry (type:entry)
//   term:2  index:10-20,35  index:100-  index:>=100
//
// A leading minus excludes the matching records. Quotes protect spaces, colons and a leading minus, and text can use
// the escapes of base/byte_text.h. Passwords and tokens never match.
#pragma once

#include "cluster/base/result.h"
#include "cluster/inspect/wal_marks.h"
#include "cluster/inspect/wal_summary.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::inspect {

class WalFilter {
public:
    static base::Result<WalFilter> parse(std::string_view text);

    bool empty() const { return m_conditions.empty(); }
    bool requests(WalType type) const;  // a type: condition without a minus names this type
    // `data` is the data field of the record.
    bool matches(const WalMark& mark, std::string_view data, const MemberNames& names) const;

private:
    struct Condition {
        enum class Field : std::uint8_t { term, index, type, key, text };  // the cheapest comes first
        Field field = Field::text;
        bool excludes = false, anyEntry = false;
        std::string text;
        std::vector<WalType> types;
        std::vector<std::pair<std::uint64_t, std::uint64_t>> ranges;  // inclusive

        base::Status read(std::string_view name, std::string_view value);
        base::Status addItem(std::string_view name, std::string_view item);
        bool holds(const WalMark& mark, std::string_view data, const MemberNames& names) const;
    };

    std::vector<Condition> m_conditions;
};

}  // namespace raftarium::inspect
