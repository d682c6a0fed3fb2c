// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalFilter selects WAL records. A filter is a list of conditions separated by spaces, all of which must hold:
//
//   nginx             the summary, a key or a value contains the text, ignoring ASCII case
//   key:/registry     a key contains the text, a key range includes it, or a lease of such a key is revoked
//   user:root         the request came from this etcd user
//   rev:120-130       the entry created one of these revisions, or may have
//   type:put,txn      the record has one of these types (kWalTypeNames), or is any log entry (type:entry)
//   term:2  index:10-20,35  index:100-  index:>=100
//
// A leading minus excludes the matching records. Quotes protect spaces, colons and a leading minus, and text can use
// the escapes of base/byte_text.h. Passwords and tokens never match.
#pragma once

#include "cluster/base/result.h"
#include "cluster/inspect/listing/wal_summary.h"
#include "cluster/inspect/wal/wal_marks.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::inspect {

class OfflineStore;
class OutcomeReplay;
class OutcomeTable;

class WalFilter {
public:
    static base::Result<WalFilter> parse(std::string_view text);

    bool empty() const { return m_conditions.empty(); }
    bool requests(WalType type) const;  // a type: condition without a minus names this type
    // Reads what rev: needs for the entries up to `lastIndex`, which can take seconds. Pass the member's store
    // if it is loaded.
    base::Status prepare(const std::string& walDirectory, std::uint64_t lastIndex,
                         const std::shared_ptr<const OfflineStore>& store = nullptr);
    // Returns what the entries did, and reads the files for that if no condition has needed it yet. Call prepare()
    // first.
    base::Result<const OutcomeTable*> outcomes();
    // `data` is the data field of the record.
    bool matches(const WalMark& mark, std::string_view data, const MemberNames& names);

private:
    struct Condition {
        enum class Field : std::uint8_t { term, index, revision, type, user, key, text };  // the cheapest comes first
        Field field = Field::text;
        bool excludes = false, anyEntry = false;
        std::string text;
        std::vector<WalType> types;
        std::vector<std::pair<std::uint64_t, std::uint64_t>> ranges;  // inclusive

        base::Status read(std::string_view name, std::string_view value);
        base::Status addItem(std::string_view name, std::string_view item);
        bool holds(const WalMark& mark, std::string_view data, const MemberNames& names) const;
    };

    bool holdsByOutcome(const Condition& condition, const WalMark& mark, std::string_view data);

    std::vector<Condition> m_conditions;
    std::weak_ptr<const OfflineStore> m_store;
    std::shared_ptr<OutcomeTable> m_outcomes;
    std::shared_ptr<OutcomeReplay> m_replay;
    std::uint64_t m_lastIndex = 0;
    std::optional<base::Status> m_read;  // of the outcomes up to m_lastIndex
};

}  // namespace raftarium::inspect
