// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl db usage".
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/text.h"
#include "cluster/inspect/history/usage_report.h"
#include "cluster/tools/ctl/db_command.h"

namespace raftarium::tools::db {

namespace {

struct UsageArguments : Arguments {
    std::string quota;
    std::size_t limit = 10;
};

parts::Json usageFields(const inspect::Usage& usage) {
    return {{"keys", usage.keys},
            {"latest_bytes", usage.latestBytes},
            {"old_versions", usage.oldVersions},
            {"old_bytes", usage.oldBytes},
            {"writes", usage.writes}};
}

parts::Json usageJson(const inspect::UsageReport& report, const inspect::HistoryInfo& info, std::int64_t quota,
                      const Arguments& arguments) {
    const auto list = [&](const std::vector<inspect::UsageItem>& items) {
        parts::Json array = parts::Json::array();
        for (const inspect::UsageItem& item : items) {
            array.push_back({{"key", printedBytes(item.name, arguments)},
                             {"key_text", base::byteText(item.name)},
                             {"is_prefix", item.branch}});
            array.back().update(usageFields(item.usage));
        }
        return array;
    };
    constexpr const char* kKinds[] = {"large_key", "reclaimable", "many_keys"};
    parts::Json findings = parts::Json::array();
    for (const inspect::UsageFinding& finding : report.findings)
        findings.push_back({{"kind", kKinds[static_cast<std::size_t>(finding.kind)]},
                            {"title", finding.title.english()},
                            {"evidence", finding.evidence.english()}});
    const inspect::OtherUsage other = info.otherUsage.value_or(inspect::OtherUsage());
    const auto orNull = [](bool known, std::uint64_t bytes) { return known ? parts::Json(bytes) : parts::Json(); };
    return {{"revision", info.revision},
            {"compact_revision", info.compactRevision},
            {"incomplete", info.partial},
            {"nospace_alarm", info.noSpaceAlarm},
            {"database",
             {{"size_bytes", orNull(info.size.bytes > 0, report.sizeBytes)},
              {"latest_bytes", report.latestBytes},
              {"old_bytes", report.oldBytes},
              {"other_bytes", orNull(info.size.bytes > 0, report.otherBytes)},
              {"free_bytes", orNull(report.freeBytes.has_value(), report.freeBytes.value_or(0))},
              {"quota_bytes", quota > 0 ? quota : inspect::kDefaultQuotaBytes},
              {"quota_assumed", quota == 0}}},
            {"not_keys",
             {{"leases", other.leases},
              {"lease_bytes", other.leaseBytes},
              {"user_bytes", other.userBytes},
              {"wal_bytes", other.walBytes},
              {"snap_file_bytes", other.snapBytes},
              {"other_file_bytes", other.otherFileBytes}}},
            {"total", usageFields(report.total)},
            {"findings", findings},
            {"largest_prefixes", list(report.largestChildren)},
            {"most_written_prefixes", list(report.mostWrittenChildren)},
            {"largest_keys", list(report.largestKeys)},
            {"most_written_keys", list(report.mostWrittenKeys)}};
}

base::Status runUsage(const UsageArguments& arguments) {
    const auto quota = arguments.quota.empty() ? 0 : inspect::parseBinarySize(arguments.quota);
    if (!quota) return usage("--quota needs a size such as 8GiB, not " + arguments.quota);
    // The size is known long before a large store has been read.
    const auto early = arguments.json || arguments.source != inspect::OfflineOptions()
                           ? nullptr
                           : inspect::OfflineStore::preview(arguments.path, 1);
    if (auto printed = early ? print(inspect::usageHeadline(early->info().size.bytes, *quota)) : base::Status();
        !printed)
        return printed;
    const auto loaded = loadHistory(arguments, /*measuresOtherUsage=*/true);
    if (!loaded) return loaded.error();
    const inspect::UsageReport report = inspect::reportUsage(*loaded->history, arguments.key, arguments.limit);
    const inspect::HistoryInfo& info = loaded->history->info();
    return print(arguments.json ? jsonText(usageJson(report, info, *quota, arguments)) + "\n"
                                : (early ? "" : inspect::usageHeadline(info.size.bytes, *quota)) +
                                      inspect::usageText(report, info));
}

}  // namespace

void addUsageCommand(Commands& commands, CLI::App& database) {
    constexpr std::size_t kMaxLimit = 1000;
    const auto arguments = std::make_shared<UsageArguments>();
    auto* command = addCommand(
        commands, database, "usage",
        RAFTARIUM_TEXT("Commands",
                       "Shows what fills a store: old versions, free pages, and the largest and most written keys")
            .source,
        arguments, [arguments](const Arguments&) { return runUsage(*arguments); });
    commands.needs(command, "db usage needs a data directory or snapshot file");
    command->add_option("prefix", arguments->key, "List only the keys with this prefix");
    command->add_option("--quota", arguments->quota,
                        "The cluster's --quota-backend-bytes, which the files do not record (default: 2GiB)");
    command->add_option("--limit", arguments->limit, "Number of rows in each list (default: 10)")
        ->check(CLI::Range(std::size_t{1}, kMaxLimit));
}

}  // namespace raftarium::tools::db
