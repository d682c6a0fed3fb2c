// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalFilter selects WAL records. resources/guide/en/wal.md lists its conditions. A record matches if all conditions of
// one alternative hold, and an unquoted OR separates the alternatives. wal_filter_text.cpp reads a filter, and
// wal_filter.cpp applies it.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/inspect/listing/wal_node.h"
#include "cluster/inspect/listing/wal_summary.h"
#include "cluster/inspect/wal/wal_marks.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace google::protobuf {
class FieldDescriptor;
}

namespace raftarium::inspect {

class OfflineStore;
class OutcomeReplay;
class OutcomeTable;

class WalFilter {
public:
    struct Record {
        const WalMark& mark;
        std::string_view data;  // the data field
        RecordFate fate = RecordFate::open;
    };

    static base::Result<WalFilter> parse(std::string_view text);  // an error names the position
    // Returns the condition that finds the records with a field like this one, or nothing if there is none.
    static std::optional<std::string> conditionFor(const WalRecordInfo& record, const WalTree& tree, int node);
    // Adds a condition to each alternative of a valid filter.
    static std::string narrowed(std::string_view text, const std::string& condition);

    bool empty() const { return m_alternatives.empty(); }
    bool requests(WalType type) const;  // a condition without a minus names this type
    bool dependsOnFate() const { return has(Condition::Field::result); }
    // Says what the user may have meant. Show it if no record matches.
    const std::optional<base::Text>& advice() const { return m_advice; }
    // result: then also finds the words of the user's language.
    void setTranslator(std::function<std::string(const base::Text&)> translate) { m_translate = std::move(translate); }
    // Reads what rev: and result: need for the entries up to `lastIndex`, which can take seconds. Pass the member's
    // store if it is loaded.
    base::Status prepare(const std::string& walDirectory, std::uint64_t lastIndex,
                         const std::shared_ptr<const OfflineStore>& store = nullptr);
    // Returns what the entries did, and reads the files for that if no condition has needed it yet. Call prepare()
    // first.
    base::Result<const OutcomeTable*> outcomes();
    bool matches(const Record& record, const MemberNames& names);

private:
    struct Condition {
        // The cheapest comes first.
        enum class Field : std::uint8_t { term, index, size, revision, type, lease, named, user, result, key, text };
        Field field = Field::text;
        bool excludes = false, anyEntry = false;
        std::string text;
        std::vector<std::string> words;  // of result:, and the value of field: if it has one
        std::vector<WalType> types;
        std::vector<std::pair<std::uint64_t, std::uint64_t>> ranges;  // inclusive
        std::vector<const google::protobuf::FieldDescriptor*> namedFields;

        base::Status read(std::string_view name, std::string_view value);
        base::Status readNamedField(std::string_view value);
        base::Status addItem(std::string_view name, std::string_view item);
        base::Status addType(std::string_view item);
        bool includes(std::uint64_t number) const;
        bool holds(const Record& record, const MemberNames& names) const;
        bool holdsByContent(const Record& record, const MemberNames& names) const;
    };

    bool has(Condition::Field field) const;
    std::optional<EntryOutcome> outcomeOf(const Record& record);
    bool holdsByOutcome(const Condition& condition, const Record& record);
    bool hasResult(const Condition& condition, const Record& record);

    std::vector<std::vector<Condition>> m_alternatives;
    std::optional<base::Text> m_advice;
    std::function<std::string(const base::Text&)> m_translate;
    std::weak_ptr<const OfflineStore> m_store;
    std::shared_ptr<OutcomeTable> m_outcomes;
    std::shared_ptr<OutcomeReplay> m_replay;
    std::uint64_t m_lastIndex = 0;
    std::optional<base::Status> m_read;  // of the outcomes up to m_lastIndex
};

}  // namespace raftarium::inspect
