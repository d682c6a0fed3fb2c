// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl txn: a transaction from the lines of the input, as etcdctl reads them. First the comparisons, then what
// is done if they hold, then what is done if not, each part ended by an empty line or by the end of the input.
#include "cluster/tools/ctl/ctl_txn.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/common/base/numbers.h"
#include "cluster/common/base/text.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_key.h"
#include "cluster/tools/ctl/ctl_line.h"
#include "cluster/tools/ctl/ctl_text.h"
#include "cluster/tools/ctl/ctl_usage.h"

#include <cstdio>
#include <iostream>

namespace raftarium::tools {
namespace {

using Target = client::TxnCompare::Target;
using Comparison = client::TxnCompare::Result;

constexpr std::pair<std::string_view, Target> kTargets[] = {
    {"ver", Target::version},    {"version", Target::version}, {"c", Target::created},
    {"create", Target::created}, {"m", Target::modified},      {"mod", Target::modified},
    {"val", Target::value},      {"value", Target::value},     {"lease", Target::lease}};
constexpr std::pair<std::string_view, Comparison> kComparisons[] = {{"=", Comparison::equal},
                                                                    {"==", Comparison::equal},
                                                                    {"!=", Comparison::notEqual},
                                                                    {">", Comparison::greater},
                                                                    {"<", Comparison::less}};

base::Error badLine(const std::string& text) { return usage(text, Exit::badInput); }

template <typename Value, std::size_t count>
std::optional<Value> find(const std::pair<std::string_view, Value> (&known)[count], std::string_view name) {
    for (const auto& [each, value] : known)
        if (each == name) return value;
    return std::nullopt;
}

base::Status setValue(client::TxnCompare& compare, const std::string& value) {
    if (compare.target == Target::value) {
        compare.value = value;
        return {};
    }
    if (compare.target == Target::lease) {
        const auto id = base::parseAnyLeaseId(value);
        if (!id) return usage("bad lease ID \"" + value + "\", expecting ID in Hex");
        compare.number = *id;
        return {};
    }
    const auto number = base::parseNumber<std::int64_t>(value);
    if (!number) return usage("\"" + value + "\" is not a number");
    compare.number = *number;
    return {};
}

// The next line without the blanks around it; false at the end of a part.
bool nextTxnLine(std::istream& in, std::string& line) {
    if (!std::getline(in, line)) return false;
    if (line.starts_with("\xEF\xBB\xBF")) line.erase(0, 3);
    line = trimmed(line);
    return !line.empty();
}

base::Status readOps(std::istream& in, std::vector<client::TxnOp>& ops) {
    for (std::string line; nextTxnLine(in, line);) {
        auto op = parseTxnOp(line);
        if (!op) return op.error();
        ops.push_back(std::move(*op));
    }
    return {};
}

base::Status readTxn(std::istream& in, bool interactive, client::Txn& txn) {
    const auto ask = [interactive](const char* text) {
        if (interactive) std::fprintf(stdout, "%s\n", text), std::fflush(stdout);
    };
    ask("compares:");
    for (std::string line; nextTxnLine(in, line);) {
        auto compare = parseTxnCompare(line);
        if (!compare) return compare.error();
        txn.compares.push_back(std::move(*compare));
    }
    ask("success requests (get, put, del):");
    if (auto read = readOps(in, txn.success); !read) return read;
    ask("failure requests (get, put, del):");
    return readOps(in, txn.failure);
}

}  // namespace

base::Result<client::TxnCompare> parseTxnCompare(const std::string& line) {
    const base::Error malformed =
        badLine("malformed comparison: " + line +
                " (expected something like value(\"key\") = \"text\" or mod(\"key\") > \"0\")");
    const std::size_t open = line.find('(');
    if (open == std::string::npos) return malformed;
    client::TxnCompare compare;
    const std::string target(trimmed(std::string_view(line).substr(0, open)));
    const auto known = find(kTargets, target);
    if (!known) return badLine("malformed comparison: " + line + " (unknown target " + target + ")");
    compare.target = *known;
    std::string_view rest = trimmed(std::string_view(line).substr(open + 1));
    const auto key = takeWord(rest, ")");
    rest = trimmed(rest);
    if (!key || !rest.starts_with(')')) return malformed;
    compare.key = key->text;
    rest = trimmed(rest.substr(1));
    const std::size_t signs = std::min(rest.find_first_not_of("=!<>"), rest.size());
    const auto comparison = find(kComparisons, rest.substr(0, signs));
    if (!comparison) return malformed;
    compare.result = *comparison;
    rest = trimmed(rest.substr(signs));
    if (rest.empty()) return malformed;
    const auto value = takeWord(rest, "");
    if (!value || !rest.empty()) return malformed;
    if (auto set = setValue(compare, value->text); !set)
        return badLine("malformed comparison: " + line + " (" + set.error().text + ")");
    return compare;
}

base::Result<client::TxnOp> parseTxnOp(const std::string& line) {
    const auto typed = wordsOf(line);
    if (!typed) return badLine("invalid txn request: " + line + " (missing quote or invalid escape)");
    std::vector<std::string> words;  // the last first, as CLI11 wants them
    for (auto word = typed->rbegin(); word != typed->rend(); ++word)
        words.push_back(word->quoted || word->text == "++" ? asText(word->text) : word->text);
    CLI::App app("", "txn");
    app.require_subcommand(1);
    GetArguments get;
    PutArguments put;
    DeleteArguments gone;
    CLI::App* const getting = app.add_subcommand("get");
    CLI::App* const putting = app.add_subcommand("put");
    get.add(getting);
    put.add(putting);
    gone.add(app.add_subcommand("del"));
    takeTexts(app);
    try {
        app.parse(std::move(words));
    } catch (const CLI::ParseError&) {
        return badLine("invalid txn request: " + line + " (expected put KEY VALUE, get KEY or del KEY)");
    }
    const auto asOp = [](auto request) -> base::Result<client::TxnOp> {
        if (!request) return request.error();
        return client::TxnOp(std::move(*request));
    };
    if (getting->parsed()) return asOp(get.request());
    if (!putting->parsed()) return asOp(gone.request());
    if (!put.words.hasSecond() && !put.options.ignoreValue)
        return badLine("invalid txn request: " + line + " (the value is missing)");
    return asOp(put.request());
}

void addTxnCommand(Commands& commands) {
    auto* command = commands.app().add_subcommand(
        "txn",
        RAFTARIUM_TEXT("Commands", "Reads requests from standard input and runs them as a single transaction").source);
    commands.needs(command, "txn command does not accept argument");
    auto interactive = std::make_shared<bool>(false);
    command->add_flag("-i,--interactive", *interactive,
                      RAFTARIUM_TEXT("Commands", "Prompt for each part of the transaction").source);
    commands.onRun(command, [&commands, interactive]() -> base::Status {
        const auto formatter = commands.formatter();
        if (!formatter) return formatter.error();
        client::Txn txn;
        if (auto read = readTxn(std::cin, *interactive, txn); !read) return read;
        const auto options = commands.reach();
        if (!options) return options.error();
        const auto done = client::TxnClient::create(*options)->run(txn);
        if (!done) return done.error();
        return print(formatter->txn(*done));
    });
}

}  // namespace raftarium::tools
