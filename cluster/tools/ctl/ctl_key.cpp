// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl get|put|del.
#include "cluster/tools/ctl/ctl_key.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <iostream>
#include <iterator>

namespace raftarium::tools {
namespace {

constexpr std::string_view kZero("\0", 1);

// Key and end of the range as the API wants them.
base::Result<std::pair<std::string, std::string>> resolve(const KeyRange& range) {
    if (range.prefix && range.fromKey) {
        return usage("`--prefix` and `--from-key` cannot be set at the same time, choose one");
    }
    std::string key = range.words.first;
    std::string end = range.words.second;
    if (range.prefix || range.fromKey) {
        if (range.words.hasSecond())
            return usage("too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
        end = range.fromKey || key.empty() ? std::string(kZero) : client::prefixEnd(key);
        if (key.empty()) key = kZero;
    }
    return std::pair(key, end);
}

std::string upper(std::string text) {
    for (char& c : text) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    return text;
}

// Position in the list of names, which is the API's number.
template <std::size_t count>
base::Result<int> choice(const std::array<const char*, count>& names, const std::string& given, const char* what,
                         int otherwise) {
    if (given.empty()) return otherwise;
    for (std::size_t i = 0; i < count; ++i) {
        if (upper(given) == names[i]) return static_cast<int>(i);
    }
    return usage(std::string("bad sort ") + what + " " + given, Exit::unsupported);
}

}  // namespace

void KeyRange::add(CLI::App* command) {
    words.add(command, "key", "range_end");
    command->add_flag("--prefix", prefix, RAFTARIUM_TEXT("Commands", "Match all keys with this prefix").source);
    command->add_flag("--from-key", fromKey,
                      RAFTARIUM_TEXT("Commands", "Match all keys greater than or equal to this key").source);
}

void GetArguments::add(CLI::App* command) {
    range.add(command);
    command->add_option("--consistency", consistency,
                        RAFTARIUM_TEXT("Commands", "Read consistency: l (linearizable) or s (serializable)").source);
    command->add_option("--order", order, RAFTARIUM_TEXT("Commands", "Sort order: ASCEND or DESCEND").source);
    command->add_option("--sort-by", sortBy,
                        RAFTARIUM_TEXT("Commands", "Field to sort by: CREATE, KEY, MODIFY, VALUE or VERSION").source);
    command->add_option("--limit", options.limit, RAFTARIUM_TEXT("Commands", "Maximum number of results").source);
    command->add_option("--rev", options.revision, RAFTARIUM_TEXT("Commands", "Read at this revision").source);
    command->add_option("--min-mod-rev", options.minModRevision,
                        RAFTARIUM_TEXT("Commands", "Return only keys last modified at or after this revision").source);
    command->add_option("--max-mod-rev", options.maxModRevision,
                        RAFTARIUM_TEXT("Commands", "Return only keys last modified at or before this revision").source);
    command->add_option("--min-create-rev", options.minCreateRevision,
                        RAFTARIUM_TEXT("Commands", "Return only keys created at or after this revision").source);
    command->add_option("--max-create-rev", options.maxCreateRevision,
                        RAFTARIUM_TEXT("Commands", "Return only keys created at or before this revision").source);
    command->add_flag("--keys-only", options.keysOnly, RAFTARIUM_TEXT("Commands", "Print only the keys").source);
    command->add_flag("--count-only", options.countOnly,
                      RAFTARIUM_TEXT("Commands", "Print only the number of keys").source);
    command->add_flag("--print-value-only", valuesOnly, RAFTARIUM_TEXT("Commands", "Print only the values").source);
}

base::Result<client::TxnGet> GetArguments::request() const {
    const auto keys = resolve(range);
    if (!keys) return keys.error();
    client::TxnGet get{keys->first, options};
    get.options.rangeEnd = keys->second;
    if (options.keysOnly && options.countOnly)
        return usage("`--keys-only` and `--count-only` cannot be set at the same time, choose one");
    if (consistency != "l" && consistency != "s") {
        return usage("unknown consistency flag \"" + consistency + "\": use l (linearizable) or s (serializable)",
                     Exit::unsupported);
    }
    get.options.serializable = consistency == "s";
    const auto sortOrder = choice(std::array{"NONE", "ASCEND", "DESCEND"}, order, "order", 0);
    if (!sortOrder) return sortOrder.error();
    get.options.sortOrder = *sortOrder;
    const auto target = choice(std::array{"KEY", "VERSION", "CREATE", "MODIFY", "VALUE"}, sortBy, "target", 0);
    if (!target) return target.error();
    get.options.sortTarget = *target;
    return get;
}

void PutArguments::add(CLI::App* command) {
    words.add(command, "key", "value");
    command->add_option("--lease", lease,
                        RAFTARIUM_TEXT("Commands", "ID of the lease (in hex) to attach the key to").source);
    command->add_flag("--prev-kv", options.prevKv,
                      RAFTARIUM_TEXT("Commands", "Print the previous key-value pair").source);
    command->add_flag("--ignore-value", options.ignoreValue,
                      RAFTARIUM_TEXT("Commands", "Keep the current value").source);
    command->add_flag("--ignore-lease", options.ignoreLease,
                      RAFTARIUM_TEXT("Commands", "Keep the current lease").source);
    command->add_option(
        "--keep-versions", options.keepVersions,
        RAFTARIUM_TEXT("Commands",
                       "Maximum number of versions to keep for this key, or -1 to keep all (Raftarium only)")
            .source);
}

base::Result<client::TxnPut> PutArguments::request() const {
    client::TxnPut put{words.first, words.second, options};
    if (words.hasSecond() && options.ignoreValue)
        return usage("put command needs only 1 argument when 'ignore-value' is set");
    if (lease.empty()) return put;
    const auto id = base::parseAnyLeaseId(lease);
    if (!id) return usage("bad lease ID \"" + lease + "\", expecting ID in Hex");
    put.options.lease = *id;
    return put;
}

void DeleteArguments::add(CLI::App* command) {
    range.add(command);
    command->add_flag("--prev-kv", prevKv, RAFTARIUM_TEXT("Commands", "Print the deleted key-value pairs").source);
    command->add_flag(
        "--range", isRange,
        RAFTARIUM_TEXT("Commands", "Confirm a range deletion; accepted for compatibility with etcdctl 3.6").source);
}

base::Result<client::TxnDelete> DeleteArguments::request() const {
    const auto keys = resolve(range);
    if (!keys) return keys.error();
    return client::TxnDelete{keys->first, keys->second, prevKv};
}

namespace {

base::Status get(const Commands& commands, const GetArguments& arguments) {
    auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    const auto asked = arguments.request();
    if (!asked) return asked.error();
    if (arguments.valuesOnly && *commands.format() != Format::simple)
        return usage("print-value-only is only for `--write-out=simple`");
    if (commands.program() == Program::etcdctl && asked->options.countOnly && *commands.format() != Format::fields)
        return usage("--count-only is only for `--write-out=fields`");
    auto client = commands.client();
    if (!client) return client.error();
    const auto result = (*client)->range(asked->key, asked->options);
    if (!result) return result.error();
    return print(formatter->range(*result, asked->options.keysOnly, arguments.valuesOnly, asked->options.countOnly));
}

void addGet(Commands& commands) {
    auto* command =
        commands.app().add_subcommand("get", RAFTARIUM_TEXT("Commands", "Gets a key or a range of keys").source);
    commands.needs(command, "get command needs one argument as key and an optional argument as range_end");
    auto arguments = std::make_shared<GetArguments>();
    arguments->add(command);
    commands.onRun(command, [&commands, arguments] { return get(commands, *arguments); });
}

constexpr const char* kPutNeeds = "put command needs 1 argument and input from stdin or 2 arguments";

base::Status put(const Commands& commands, const PutArguments& arguments) {
    auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    auto wanted = arguments.request();
    if (!wanted) return wanted.error();
    if (!arguments.words.hasSecond() && !wanted->options.ignoreValue) {
        wanted->value.assign(std::istreambuf_iterator<char>(std::cin), {});
        // An empty value has to be said; a pipe whose program failed says nothing.
        if (wanted->value.empty()) return usage(kPutNeeds);
    }
    auto client = commands.client();
    if (!client) return client.error();
    const auto result = (*client)->put(wanted->key, wanted->value, wanted->options);
    if (!result) return result.error();
    return print(formatter->put(*result));
}

void addPut(Commands& commands) {
    auto* command = commands.app().add_subcommand(
        "put",
        RAFTARIUM_TEXT("Commands", "Writes a key-value pair, reading the value from standard input if none is given")
            .source);
    commands.needs(command, kPutNeeds);
    auto arguments = std::make_shared<PutArguments>();
    arguments->add(command);
    commands.onRun(command, [&commands, arguments] { return put(commands, *arguments); });
}

void addDel(Commands& commands) {
    auto* command = commands.app().add_subcommand(
        "del", RAFTARIUM_TEXT("Commands", "Deletes a key, or all keys in the range [key, range_end)").source);
    commands.needs(command, "del command needs one argument as key and an optional argument as range_end");
    auto arguments = std::make_shared<DeleteArguments>();
    arguments->add(command);
    commands.onRun(command, [&commands, arguments]() -> base::Status {
        auto formatter = commands.formatter();
        if (!formatter) return formatter.error();
        const auto wanted = arguments->request();
        if (!wanted) return wanted.error();
        auto client = commands.client();
        if (!client) return client.error();
        const auto result = (*client)->remove(wanted->key, wanted->rangeEnd, wanted->prevKv);
        if (!result) return result.error();
        return print(formatter->removed(*result));
    });
}

}  // namespace

void addKeyCommands(Commands& commands) {
    addGet(commands);
    addPut(commands);
    addDel(commands);
}

}  // namespace raftarium::tools
