// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_filter.h"

#include "cluster/base/byte_text.h"
#include "cluster/base/numbers.h"
#include "cluster/inspect/outcomes/outcome_replay.h"

#include <algorithm>
#include <optional>

namespace raftarium::inspect {

namespace filter_text {
namespace {

using Range = std::pair<std::uint64_t, std::uint64_t>;

base::Error invalid(base::Text text) { return base::sayError(base::Errc::invalidArgument, std::move(text)); }

char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

std::string lower(std::string_view text) {
    std::string out(text);
    for (char& c : out) c = lower(c);
    return out;
}

bool contains(std::string_view text, const std::string& lowerCase) {
    return text.size() >= lowerCase.size() && lower(text).find(lowerCase) != std::string::npos;
}

struct Token {
    bool excludes = false;
    std::string name, value;
};

// Removes the first condition from `rest`, which does not start with a space.
base::Result<Token> takeToken(std::string_view& rest) {
    Token token;
    token.excludes = rest.front() == '-';
    if (token.excludes) rest.remove_prefix(1);
    const std::size_t letters = lower(rest.substr(0, 32)).find_first_not_of("abcdefghijklmnopqrstuvwxyz");
    if (letters != std::string::npos && letters > 0 && rest[letters] == ':') {
        token.name = lower(rest.substr(0, letters));
        rest.remove_prefix(letters + 1);
    }
    bool quoted = false;
    for (; !rest.empty() && (quoted || rest.front() != ' '); rest.remove_prefix(1)) {
        if (rest.front() == '"') {
            quoted = !quoted;
            continue;
        }
        if (rest.starts_with("\\\"")) {
            rest.remove_prefix(1);
        } else if (rest.starts_with("\\\\")) {
            token.value += '\\';
            rest.remove_prefix(1);
        }
        token.value += rest.front();
    }
    if (quoted) return invalid({RAFTARIUM_TEXT("Wal", "the filter has a quote that is not closed"), {}});
    return token;
}

std::optional<Range> parseRange(std::string_view text) {
    const auto number = [](std::string_view digits) { return base::parseNumber<std::uint64_t>(digits); };
    if (text.starts_with('>') || text.starts_with('<')) {
        const std::uint64_t strict = text.substr(1).starts_with('=') ? 0 : 1;
        const auto bound = number(text.substr(strict == 0 ? 2 : 1));
        if (!bound) return std::nullopt;
        if (text.front() == '<') return *bound < strict ? Range{1, 0} : Range{0, *bound - strict};
        return *bound > UINT64_MAX - strict ? Range{1, 0} : Range{*bound + strict, UINT64_MAX};
    }
    const std::size_t at = text.find_first_of("-.");
    const auto first = at == 0 ? 0 : number(text.substr(0, at));
    if (!first) return std::nullopt;
    if (at == std::string_view::npos) return Range{*first, *first};
    if (text[at] == '.' && !text.substr(at).starts_with("..")) return std::nullopt;
    const std::string_view end = text.substr(at + (text[at] == '.' ? 2 : 1));
    const auto last = end.empty() && at != 0 ? UINT64_MAX : number(end);
    if (!last || *last < *first) return std::nullopt;
    return Range{*first, *last};
}

bool includesKey(const KeyAccess& access, std::string_view text) {
    if (access.key.find(text) != std::string_view::npos) return true;
    return text >= access.key && (text < access.rangeEnd || access.rangeEnd == std::string_view("\0", 1));
}

}  // namespace
}  // namespace filter_text

base::Status WalFilter::Condition::addItem(std::string_view name, std::string_view item) {
    if (field != Field::type) {
        const auto range = filter_text::parseRange(item);
        if (!range)
            return filter_text::invalid(
                {RAFTARIUM_TEXT("Wal", "\"{0}:\" needs a number or a range such as 10-20 or >10, not \"{1}\""),
                 {name, item}});
        ranges.push_back(*range);
        return {};
    }
    const std::string wanted = filter_text::lower(item);
    const std::size_t before = types.size();
    std::string known = "Entry";
    // A prefix is enough, so "lease" selects all three lease requests.
    for (std::size_t i = 0; i < kWalTypeNames.size(); ++i) {
        if (!wanted.empty() && filter_text::lower(kWalTypeNames[i]).starts_with(wanted))
            types.push_back(static_cast<WalType>(i));
        known.append(", ").append(kWalTypeNames[i]);
    }
    anyEntry = anyEntry || wanted == "entry";
    if (wanted == "entry" || types.size() > before) return {};
    return filter_text::invalid({RAFTARIUM_TEXT("Wal", "unknown type \"{0}\"; use one of {1}"), {item, known}});
}

base::Status WalFilter::Condition::read(std::string_view name, std::string_view value) {
    static constexpr std::string_view kNames[] = {"term", "index", "rev", "type", "user", "key", ""};
    const auto* const found = std::find(std::begin(kNames), std::end(kNames), name);
    if (found == std::end(kNames))
        return filter_text::invalid(
            {RAFTARIUM_TEXT(
                 "Wal",
                 "unknown filter \"{0}:\"; use key:, type:, user:, rev:, term: or index:, or put the text in quotes"),
             {name}});
    field = static_cast<Field>(found - std::begin(kNames));
    if (value.empty())
        return filter_text::invalid({RAFTARIUM_TEXT("Wal", "\"{0}\" must be followed by a value"),
                                     {name.empty() ? std::string(excludes ? "-" : "\"") : std::string(name) + ':'}});
    if (field >= Field::user) {
        const auto bytes = base::bytesOfText(value);
        if (!bytes)
            return filter_text::invalid(
                {RAFTARIUM_TEXT("Wal", "\"{0}\" has an invalid escape; write a backslash twice"), {value}});
        text = field != Field::text ? *bytes : filter_text::lower(*bytes);
        return {};
    }
    for (std::size_t at = 0; at <= value.size();) {
        const std::size_t end = std::min(value.find(',', at), value.size());
        if (auto added = addItem(name, value.substr(at, end - at)); !added) return added;
        at = end + 1;
    }
    return {};
}

bool WalFilter::Condition::holds(const WalMark& mark, std::string_view data, const MemberNames& names) const {
    const bool entry = mark.kind == WalRecordKind::entry;
    if (field == Field::revision) return false;  // see holdsByOutcome()
    if (field == Field::user) return entry && userOfEntry(data) == text;
    if (field == Field::term || field == Field::index) {
        // The index of a HardState is its commit index, which is not its position in the log.
        const bool applies = entry || mark.kind == WalRecordKind::snapshot ||
                             (field == Field::term && mark.kind == WalRecordKind::state);
        const std::uint64_t value = field == Field::term ? mark.term : mark.index;
        return applies && std::any_of(ranges.begin(), ranges.end(), [value](const auto& range) {
                   return range.first <= value && value <= range.second;
               });
    }
    if (field == Field::type)
        return (anyEntry && entry) || std::find(types.begin(), types.end(), walTypeOf(mark.kind, data)) != types.end();
    if (entry) {
        for (const KeyAccess& access : keyAccesses(entryPayload(data))) {
            if (field == Field::key
                    ? filter_text::includesKey(access, text)
                    : filter_text::contains(access.key, text) || filter_text::contains(access.value, text))
                return true;
        }
    }
    if (field == Field::key) return false;
    const WalSummary summary = summarizeRecord(mark.kind, data, names);
    return filter_text::contains(summary.typeName(), text) || filter_text::contains(summary.text.english(), text);
}

base::Result<WalFilter> WalFilter::parse(std::string_view text) {
    WalFilter filter;
    while (!text.empty()) {
        if (text.front() == ' ') {
            text.remove_prefix(1);
            continue;
        }
        const auto token = filter_text::takeToken(text);
        if (!token) return token.error();
        Condition& condition = filter.m_conditions.emplace_back();
        condition.excludes = token->excludes;
        if (auto read = condition.read(token->name, token->value); !read) return read.error();
    }
    std::sort(filter.m_conditions.begin(), filter.m_conditions.end(),
              [](const Condition& a, const Condition& b) { return a.field < b.field; });
    return filter;
}

bool WalFilter::requests(WalType type) const {
    return std::any_of(m_conditions.begin(), m_conditions.end(), [type](const Condition& each) {
        return !each.excludes && std::find(each.types.begin(), each.types.end(), type) != each.types.end();
    });
}

base::Status WalFilter::prepare(const std::string& walDirectory, std::uint64_t lastIndex,
                                const std::shared_ptr<const OfflineStore>& store) {
    if (!m_replay) {
        m_outcomes = std::make_shared<OutcomeTable>();
        m_replay = std::make_shared<OutcomeReplay>(walDirectory, m_outcomes);
    }
    if (std::exchange(m_lastIndex, lastIndex) < lastIndex) m_read.reset();
    m_store = store;
    if (std::ranges::count(m_conditions, Condition::Field::revision, &Condition::field) == 0) return {};
    if (const auto read = outcomes(); !read) return read.error();
    if (m_outcomes->coverage().hasRevisions) return {};
    return base::sayError(base::Errc::notFound,
                          {RAFTARIUM_TEXT("Wal", "rev: needs the whole WAL, or the member’s undamaged database"), {}});
}

base::Result<const OutcomeTable*> WalFilter::outcomes() {
    if (const auto store = m_store.lock(); !m_read)
        m_read = store ? m_replay->readOnce(store.get(), {}) : m_replay->catchUp({});
    if (!*m_read) return m_read->error();
    return m_outcomes.get();
}

// A record does not show which revision it created, or which keys a lease had.
bool WalFilter::holdsByOutcome(const Condition& condition, const WalMark& mark, std::string_view data) {
    const bool asksRevision = condition.field == Condition::Field::revision;
    const bool asksLease =
        condition.field == Condition::Field::key && walTypeOf(mark.kind, data) == WalType::leaseRevoke;
    if (!m_replay || mark.kind != WalRecordKind::entry || (!asksRevision && !asksLease)) return false;
    if (!outcomes()) return asksLease;  // it may have deleted the key
    const auto outcome = m_outcomes->termAt(mark.index) == mark.term ? m_outcomes->outcome(mark.index) : std::nullopt;
    if (!outcome || (!outcome->changedKeys && !outcome->mayChangeKeys)) return false;
    if (asksLease) return m_outcomes->revokesKey(mark.index, condition.text);
    const auto before = outcome->mayChangeKeys ? m_outcomes->outcome(mark.index - 1) : std::nullopt;
    const auto first = static_cast<std::uint64_t>(std::max(outcome->revision, before ? before->revision + 1 : 0));
    const auto last = static_cast<std::uint64_t>(std::max(outcome->revision, outcome->maxRevision));
    return std::ranges::any_of(condition.ranges,
                               [&](const auto& range) { return range.first <= last && first <= range.second; });
}

bool WalFilter::matches(const WalMark& mark, std::string_view data, const MemberNames& names) {
    return std::all_of(m_conditions.begin(), m_conditions.end(), [&](const Condition& each) {
        return (each.holds(mark, data, names) || holdsByOutcome(each, mark, data)) != each.excludes;
    });
}

}  // namespace raftarium::inspect
