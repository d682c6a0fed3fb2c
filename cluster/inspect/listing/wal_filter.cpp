// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_filter.h"

#include "cluster/inspect/listing/secret_fields.h"
#include "cluster/inspect/listing/wal_schema.h"
#include "cluster/inspect/outcomes/outcome_replay.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <optional>

namespace raftarium::inspect {

namespace filter_match {
namespace {

using google::protobuf::FieldDescriptor;

bool contains(std::string_view text, const std::string& lowerCase) {
    return text.size() >= lowerCase.size() &&
           absl::AsciiStrToLower(std::string(text)).find(lowerCase) != std::string::npos;
}

bool includesKey(const KeyAccess& access, std::string_view text) {
    if (access.key.find(text) != std::string_view::npos) return true;
    return text >= access.key && (text < access.rangeEnd || access.rangeEnd == std::string_view("\0", 1));
}

std::string_view userOfLogin(std::string_view entry) {
    constexpr std::uint32_t kAuthenticateField = 1012, kNameField = 1;
    return protoBytes(protoBytes(entryPayload(entry).data, kAuthenticateField), kNameField);
}

bool hasValue(const FieldDescriptor& field, const base::FieldReader& read, const std::string& value) {
    if (isSecret(field)) return false;
    if (read.isBytes()) return read.bytes() == value;
    const auto* const named =
        field.enum_type() != nullptr ? field.enum_type()->FindValueByNumber(static_cast<int>(read.integer())) : nullptr;
    return numberText(&field, read.integer()) == value || (named != nullptr && named->name() == value);
}

// These words name a kind of result. They are not searched for as text, because "if committed" contains "committed".
std::optional<bool> isKindOfResult(const std::string& word, const std::optional<EntryOutcome>& outcome,
                                   RecordFate fate) {
    if (word == "committed") return fate == RecordFate::committed;
    if (word == "uncommitted") return fate == RecordFate::open;
    if (word == "applied")
        return fate == RecordFate::committed && outcome && outcome->kind() == EntryOutcome::Kind::applied;
    if (word == "rejected" || word == "error") return outcome && outcome->kind() == EntryOutcome::Kind::rejected;
    if (word == "unknown" && outcome) return outcome->kind() == EntryOutcome::Kind::unknown;
    return std::nullopt;
}

}  // namespace
}  // namespace filter_match

bool WalFilter::Condition::includes(std::uint64_t number) const {
    return std::ranges::any_of(ranges,
                               [number](const auto& range) { return range.first <= number && number <= range.second; });
}

bool WalFilter::Condition::holds(const Record& record, const MemberNames& names) const {
    const WalMark& mark = record.mark;
    const bool isEntry = mark.kind == WalRecordKind::entry;
    switch (field) {
        case Field::term:
            return (isEntry || mark.kind == WalRecordKind::snapshot || mark.kind == WalRecordKind::state) &&
                   includes(mark.term);
        case Field::index:  // the index of a HardState is its commit index, which is not its position in the log
            return (isEntry || mark.kind == WalRecordKind::snapshot) && includes(mark.index);
        case Field::size:
            return includes(mark.bytes);
        case Field::type:
            return (anyEntry && isEntry) || std::ranges::count(types, walTypeOf(mark.kind, record.data)) > 0;
        case Field::lease:
            return hasField(mark.kind, record.data, [this](const auto& each, const base::FieldReader& read) {
                return !read.isBytes() && isLeaseId(each) && includes(read.integer());
            });
        case Field::named:
            return hasField(mark.kind, record.data, [this](const auto& each, const base::FieldReader& read) {
                return std::ranges::count(namedFields, &each) > 0 &&
                       (words.empty() || filter_match::hasValue(each, read, words.front()));
            });
        case Field::user:
            return isEntry && (userOfEntry(record.data) == text || filter_match::userOfLogin(record.data) == text);
        case Field::key:
        case Field::text:
            return holdsByContent(record, names);
        case Field::revision:
        case Field::result:
            break;  // see holdsByOutcome()
    }
    return false;
}

bool WalFilter::Condition::holdsByContent(const Record& record, const MemberNames& names) const {
    if (record.mark.kind == WalRecordKind::entry) {
        for (const KeyAccess& access : keyAccesses(entryPayload(record.data))) {
            if (field == Field::key
                    ? filter_match::includesKey(access, text)
                    : filter_match::contains(access.key, text) || filter_match::contains(access.value, text))
                return true;
        }
    }
    if (field == Field::key) return false;
    const WalSummary summary = summarizeRecord(record.mark.kind, record.data, names);
    return filter_match::contains(summary.typeName(), text) || filter_match::contains(summary.text.english(), text);
}

bool WalFilter::has(Condition::Field field) const {
    return std::ranges::any_of(m_alternatives, [field](const std::vector<Condition>& conditions) {
        return std::ranges::count(conditions, field, &Condition::field) > 0;
    });
}

bool WalFilter::requests(WalType type) const {
    const auto isOfType = [type](const auto* field) {
        return field->containing_type()->name() == kWalTypeNames[static_cast<std::size_t>(type)];
    };
    for (const std::vector<Condition>& conditions : m_alternatives)
        for (const Condition& each : conditions)
            if (!each.excludes &&
                (std::ranges::count(each.types, type) > 0 || std::ranges::any_of(each.namedFields, isOfType)))
                return true;
    return false;
}

base::Status WalFilter::prepare(const std::string& walDirectory, std::uint64_t lastIndex,
                                const std::shared_ptr<const OfflineStore>& store) {
    if (!m_replay) {
        m_outcomes = std::make_shared<OutcomeTable>();
        m_replay = std::make_shared<OutcomeReplay>(walDirectory, m_outcomes);
    }
    if (std::exchange(m_lastIndex, lastIndex) < lastIndex) m_read.reset();
    m_store = store;
    const bool needsRevisions = has(Condition::Field::revision);
    if (!needsRevisions && !has(Condition::Field::result)) return {};
    if (const auto read = outcomes(); !read) return read.error();
    if (!needsRevisions || m_outcomes->coverage().hasRevisions) return {};
    return base::sayError(base::Errc::notFound,
                          {RAFTARIUM_TEXT("Wal", "rev: needs the whole WAL, or the member’s undamaged database"), {}});
}

base::Result<const OutcomeTable*> WalFilter::outcomes() {
    if (const auto store = m_store.lock(); !m_read)
        m_read = store ? m_replay->readOnce(store.get(), {}) : m_replay->catchUp({});
    if (!*m_read) return m_read->error();
    return m_outcomes.get();
}

std::optional<EntryOutcome> WalFilter::outcomeOf(const Record& record) {
    const WalMark& mark = record.mark;
    if (!mark.crcOk || !mayTakeEffect(record.fate) || !outcomes() || m_outcomes->termAt(mark.index) != mark.term)
        return std::nullopt;
    return m_outcomes->outcome(mark.index);
}

bool WalFilter::hasResult(const Condition& condition, const Record& record) {
    const auto outcome = outcomeOf(record);
    const RecordFate fate = fateWith(record.fate, outcome);
    const auto result = resultText(walTypeOf(record.mark.kind, record.data), outcome, fate);
    return std::ranges::any_of(condition.words, [&](const std::string& word) {
        if (const auto isKind = filter_match::isKindOfResult(word, outcome, fate)) return *isKind;
        return result && (filter_match::contains(result->english(), word) ||
                          (m_translate && filter_match::contains(m_translate(*result), word)));
    });
}

// A record does not show its result, which revision it created, or which keys a lease had.
bool WalFilter::holdsByOutcome(const Condition& condition, const Record& record) {
    const WalMark& mark = record.mark;
    if (!m_replay || mark.kind != WalRecordKind::entry) return false;
    if (condition.field == Condition::Field::result) return hasResult(condition, record);
    const bool asksLease =
        condition.field == Condition::Field::key && walTypeOf(mark.kind, record.data) == WalType::leaseRevoke;
    if (condition.field != Condition::Field::revision && !asksLease) return false;
    if (!outcomes()) return asksLease;  // it may have deleted the key
    const auto outcome = outcomeOf(record);
    if (!outcome || (!outcome->changedKeys && !outcome->mayChangeKeys)) return false;
    if (asksLease) return m_outcomes->revokesKey(mark.index, condition.text);
    const auto before = outcome->mayChangeKeys ? m_outcomes->outcome(mark.index - 1) : std::nullopt;
    const auto first = static_cast<std::uint64_t>(std::max(outcome->revision, before ? before->revision + 1 : 0));
    const auto last = static_cast<std::uint64_t>(std::max(outcome->revision, outcome->maxRevision));
    return std::ranges::any_of(condition.ranges,
                               [&](const auto& range) { return range.first <= last && first <= range.second; });
}

bool WalFilter::matches(const Record& record, const MemberNames& names) {
    const auto holds = [&](const Condition& each) {
        return (each.holds(record, names) || holdsByOutcome(each, record)) != each.excludes;
    };
    return empty() || std::ranges::any_of(m_alternatives, [&](const std::vector<Condition>& conditions) {
               return std::ranges::all_of(conditions, holds);
           });
}

}  // namespace raftarium::inspect
