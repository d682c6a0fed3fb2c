// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of WalFilter that reads and writes the text of a filter.
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/common/base/numbers.h"
#include "cluster/inspect/history/usage_report.h"
#include "cluster/inspect/listing/secret_fields.h"
#include "cluster/inspect/listing/wal_filter.h"
#include "cluster/inspect/listing/wal_schema.h"
#include "cluster/inspect/load_progress.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>

#include <algorithm>

namespace raftarium::inspect {

namespace filter_text {
namespace {

using Range = std::pair<std::uint64_t, std::uint64_t>;
using NumberParser = std::optional<std::uint64_t> (*)(std::string_view);

// In the order of WalFilter::Condition::Field.
constexpr std::string_view kConditionNames[] = {"term",  "index", "size",   "rev", "type", "lease",
                                                "field", "user",  "result", "key", ""};

base::Error invalid(base::Text text) { return base::sayError(base::Errc::invalidArgument, std::move(text)); }

std::string lower(std::string_view text) { return absl::AsciiStrToLower(std::string(text)); }

struct Token {
    std::string_view source;  // as it was typed
    bool excludes = false;
    std::string name, value;
};

base::Error errorAt(std::string_view filter, std::string_view place, const base::TextValue& reason) {
    const auto startsCharacter = [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U; };
    const auto column = 1 + std::count_if(filter.data(), place.data(), startsCharacter);
    return invalid({RAFTARIUM_TEXT("Wal", "{0} (at character {1} of the filter)"), {reason, column}});
}

// Removes the first condition from `rest`, which does not start with a space. Returns nothing if a quote stays open.
std::optional<Token> takeToken(std::string_view& rest) {
    Token token;
    token.source = rest;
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
    token.source.remove_suffix(rest.size());
    return quoted ? std::nullopt : std::optional(std::move(token));
}

base::Result<std::vector<Token>> tokensOf(std::string_view filter) {
    std::vector<Token> tokens;
    for (std::string_view rest = filter; !rest.empty();) {
        if (rest.front() == ' ') {
            rest.remove_prefix(1);
            continue;
        }
        const std::string_view place = rest;
        auto token = takeToken(rest);
        if (!token) return errorAt(filter, place, base::Text{RAFTARIUM_TEXT("Wal", "a quote is not closed"), {}});
        tokens.push_back(std::move(*token));
    }
    return tokens;
}

bool isOperator(const Token& token) { return token.source == "OR"; }

std::optional<base::Text> adviceFor(const Token& token) {
    const std::string word = lower(token.source);
    if (word == "or" || word == "||" || word == "|")
        return base::Text{RAFTARIUM_TEXT("Wal", "\"{0}\" was searched for as text. For either condition, write OR."),
                          {token.source}};
    if (word == "and" || word == "&&")
        return base::Text{
            RAFTARIUM_TEXT("Wal", "\"{0}\" was searched for as text. For both conditions, a space is enough."),
            {token.source}};
    if (word == "not" || word.starts_with('!'))
        return base::Text{RAFTARIUM_TEXT("Wal", "\"{0}\" was searched for as text. To exclude, put a minus in front."),
                          {token.source}};
    if (word.find('*') != std::string::npos)
        return base::Text{RAFTARIUM_TEXT("Wal", "There are no wildcards, and a part of a key is enough."), {}};
    if (const std::size_t sign = word.find_first_of("<>=");
        sign != 0 && sign != std::string::npos && std::ranges::count(kConditionNames, word.substr(0, sign)) > 0)
        return base::Text{RAFTARIUM_TEXT("Wal", "\"{0}\" was searched for as text. A condition needs a colon: {1}:{2}"),
                          {token.source, word.substr(0, sign),
                           token.source.substr(std::min(word.size(), word.find_first_not_of('=', sign)))}};
    return std::nullopt;
}

// This advice fits a correct filter too, so it comes last.
std::optional<base::Text> usageOf(const Token& token) {
    if (token.name == "lease") return base::Text{RAFTARIUM_TEXT("Wal", "lease: needs the whole ID, in hex."), {}};
    if (token.name != "result") return std::nullopt;
    return base::Text{RAFTARIUM_TEXT("Wal",
                                     "result: takes text from a result, in quotes if it has spaces, or one of "
                                     "committed, uncommitted, applied, rejected and unknown."),
                      {}};
}

std::optional<std::uint64_t> parseCount(std::string_view text) { return base::parseNumber<std::uint64_t>(text); }

std::optional<std::uint64_t> parseSize(std::string_view text) {
    const auto bytes = text == "0" ? 0 : parseBinarySize(text);
    return bytes ? std::optional(static_cast<std::uint64_t>(*bytes)) : std::nullopt;
}

std::optional<Range> parseRange(std::string_view text, NumberParser number) {
    if (text.starts_with('>') || text.starts_with('<')) {
        const std::uint64_t strict = text.substr(1).starts_with('=') ? 0 : 1;
        const auto bound = number(text.substr(strict == 0 ? 2 : 1));
        if (!bound) return std::nullopt;
        if (text.front() == '<') return *bound < strict ? Range{1, 0} : Range{0, *bound - strict};
        return *bound > UINT64_MAX - strict ? Range{1, 0} : Range{*bound + strict, UINT64_MAX};
    }
    const std::size_t at = std::min(text.find('-'), text.find(".."));
    const auto first = at == 0 ? 0 : number(text.substr(0, at));
    if (!first) return std::nullopt;
    if (at == std::string_view::npos) return Range{*first, *first};
    const std::string_view end = text.substr(at + (text[at] == '.' ? 2 : 1));
    const auto last = end.empty() && at != 0 ? UINT64_MAX : number(end);
    if (!last || *last < *first) return std::nullopt;
    return Range{*first, *last};
}

// Writes bytes so that takeToken() and base::bytesOfText() restore them.
std::string quoted(std::string_view bytes, bool always = false) {
    std::string text = base::byteText(bytes);
    if (!always && text.find_first_of(" \"") == std::string::npos) return text;
    for (std::size_t at = text.find('"'); at != std::string::npos; at = text.find('"', at + 2)) text.insert(at, "\\");
    return '"' + text + '"';
}

std::optional<std::string> conditionForSchemaField(const google::protobuf::FieldDescriptor& field, const WalNode& node,
                                                   std::string_view bytes) {
    constexpr std::size_t kMaxValueBytes = 200;
    if (node.schemaName == "Entry.Term") return "term:" + node.fullValue;
    if (node.schemaName == "Entry.Index") return "index:" + node.fullValue;
    if (isLeaseId(field)) return "lease:" + node.fullValue;
    const bool isNumber = node.encoding != WalNode::Encoding::bytes;
    if (!isNumber && !bytes.empty() && field.name() == "username") return "user:" + quoted(bytes);
    if (!isNumber && !bytes.empty() && field.name() == "key" && field.containing_type()->name() != "Permission" &&
        !field.containing_type()->name().starts_with("Auth"))
        return "key:" + quoted(bytes);
    if (field.message_type() != nullptr || isSecret(field)) return "field:" + node.schemaName;
    if (bytes.size() > kMaxValueBytes) return std::nullopt;
    return "field:" + node.schemaName + '=' + (isNumber ? node.fullValue : quoted(bytes));
}

}  // namespace
}  // namespace filter_text

base::Status WalFilter::Condition::addType(std::string_view item) {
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

base::Status WalFilter::Condition::addItem(std::string_view name, std::string_view item) {
    if (field == Field::type) return addType(item);
    if (field == Field::result) {
        if (!item.empty()) words.push_back(filter_text::lower(item));
        return {};
    }
    if (field == Field::lease) {
        // `etcdctl -w json` prints the ID in decimal, which makes it too long to be read as hex.
        std::int64_t decimal = 0;
        const bool isDecimal = absl::SimpleAtoi(std::string(item), &decimal);
        const auto id = base::parseAnyLeaseId(item.starts_with("0x") ? item.substr(2) : item);
        if (!id && !isDecimal)
            return filter_text::invalid(
                {RAFTARIUM_TEXT("Wal", "\"lease:\" needs an ID in hex or decimal, not \"{0}\""), {item}});
        const auto number = static_cast<std::uint64_t>(id ? *id : decimal);
        ranges.emplace_back(number, number);
        return {};
    }
    const auto range =
        filter_text::parseRange(item, field == Field::size ? filter_text::parseSize : filter_text::parseCount);
    if (!range)
        return filter_text::invalid(
            {RAFTARIUM_TEXT("Wal", "\"{0}:\" needs a number or a range such as 10-20 or >10, not \"{1}\""),
             {name, item}});
    ranges.push_back(*range);
    return {};
}

base::Status WalFilter::Condition::readNamedField(std::string_view value) {
    const std::size_t equals = value.find('=');
    const std::string name = filter_text::lower(value.substr(0, equals));
    for (const auto* each : allWalFields())
        if (filter_text::lower(each->name()) == name || filter_text::lower(schemaNameOf(*each)) == name)
            namedFields.push_back(each);
    if (namedFields.empty())
        return filter_text::invalid(
            {RAFTARIUM_TEXT("Wal", "no record has a field named \"{0}\""), {value.substr(0, equals)}});
    if (equals != std::string_view::npos) words.emplace_back(value.substr(equals + 1));
    return {};
}

base::Status WalFilter::Condition::read(std::string_view name, std::string_view value) {
    const auto* const found = std::ranges::find(filter_text::kConditionNames, name);
    if (found == std::end(filter_text::kConditionNames))
        return filter_text::invalid({RAFTARIUM_TEXT("Wal",
                                                    "unknown filter \"{0}:\"; use key:, type:, result:, user:, lease:, "
                                                    "rev:, term:, index:, size: or field:, or put the text in quotes"),
                                     {name}});
    field = static_cast<Field>(found - std::begin(filter_text::kConditionNames));
    if (value.empty())
        return filter_text::invalid({RAFTARIUM_TEXT("Wal", "\"{0}\" must be followed by a value"),
                                     {name.empty() ? std::string(excludes ? "-" : "\"") : std::string(name) + ':'}});
    if (field >= Field::named && field != Field::result) {
        const auto bytes = base::bytesOfText(value);
        if (!bytes)
            return filter_text::invalid(
                {RAFTARIUM_TEXT("Wal", "\"{0}\" has an invalid escape; write a backslash twice"), {value}});
        if (field == Field::named) return readNamedField(*bytes);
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

base::Result<WalFilter> WalFilter::parse(std::string_view text) {
    const auto tokens = filter_text::tokensOf(text);
    if (!tokens) return tokens.error();
    WalFilter filter;
    if (tokens->empty()) return filter;
    const bool hasOperator = std::ranges::any_of(*tokens, filter_text::isOperator);
    filter.m_alternatives.emplace_back();
    for (const filter_text::Token& token : *tokens) {
        const auto fail = [&](const base::Text& reason) { return filter_text::errorAt(text, token.source, reason); };
        if (filter_text::isOperator(token)) {
            if (filter.m_alternatives.back().empty() || &token == &tokens->back())
                return fail(
                    {RAFTARIUM_TEXT("Wal", "OR needs a condition on each side; to search for the word, quote it"), {}});
            filter.m_alternatives.emplace_back();
            continue;
        }
        if (hasOperator && (token.source.starts_with('(') || token.source.starts_with("-(")))
            return fail(
                {RAFTARIUM_TEXT("Wal", "parentheses are not supported; repeat the condition on each side of OR"), {}});
        if (!filter.m_advice) filter.m_advice = filter_text::adviceFor(token);
        Condition& condition = filter.m_alternatives.back().emplace_back();
        condition.excludes = token.excludes;
        if (auto read = condition.read(token.name, token.value); !read)
            return filter_text::errorAt(text, token.source, reasonOf(read.error()));
    }
    for (const filter_text::Token& token : *tokens)
        if (!filter.m_advice) filter.m_advice = filter_text::usageOf(token);
    for (std::vector<Condition>& conditions : filter.m_alternatives)
        std::ranges::stable_sort(conditions, {}, &Condition::field);
    return filter;
}

std::string WalFilter::narrowed(std::string_view text, const std::string& condition) {
    std::string out;
    if (const auto tokens = filter_text::tokensOf(text))
        for (const filter_text::Token& token : *tokens)
            out.append(filter_text::isOperator(token) ? condition + ' ' : "").append(token.source).append(" ");
    return out + condition;
}

std::optional<std::string> WalFilter::conditionFor(const WalRecordInfo& record, const WalTree& tree, int index) {
    const WalNode& node = tree.nodes.at(static_cast<std::size_t>(index));
    const bool isRecordType = node.schemaName == "Record.type" || node.schemaName == "Record.data";
    if (isRecordType && record.kind == WalRecordKind::entry) return "type:Entry";
    if (isRecordType || (node.heading && node.layer == WalLayer::request))
        return "type:" + std::string(WalSummary{walTypeOf(record.kind, record.dataBytes()), {}}.typeName());
    if (node.layer == WalLayer::frame || (node.heading && node.layer == WalLayer::record))
        return "size:" + std::to_string(record.raw.size());
    const ByteSpan span = node.payload();
    const auto field =
        std::ranges::find(allWalFields(), node.schemaName, [](const auto* each) { return schemaNameOf(*each); });
    if (field == allWalFields().end()) {
        // This is a field inside a stored value, which searching for its text finds.
        const bool isText = node.layer == WalLayer::request && node.schemaName.empty() && !node.hidden &&
                            !node.fullValue.empty() && record.raw.find(node.fullValue) != std::string::npos;
        return isText ? std::optional(filter_text::quoted(node.fullValue, true)) : std::nullopt;
    }
    const auto hidden = tree.hidden.begin() + span.offset;
    if (std::find(hidden, hidden + span.length, true) != hidden + span.length) return "field:" + node.schemaName;
    return filter_text::conditionForSchemaField(**field, node,
                                                std::string_view(record.raw).substr(span.offset, span.length));
}

}  // namespace raftarium::inspect
