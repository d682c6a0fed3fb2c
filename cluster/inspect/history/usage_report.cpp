// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/usage_report.h"

#include "cluster/common/base/binary_size.h"
#include "cluster/common/base/byte_text.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace raftarium::inspect {

namespace usage {
namespace {

using KeyRange = StoreHistory::KeyRange;

std::uint64_t percent(std::uint64_t part, std::uint64_t whole) {
    return 100 * part / std::max<std::uint64_t>(1, whole);
}

template <typename Measure>
void keepIfAmongTop(std::vector<UsageItem>& top, std::size_t limit, Measure measure, std::string_view name, bool branch,
                    const Usage& usage) {
    const std::uint64_t value = std::invoke(measure, usage);
    if (value == 0 || (top.size() == limit && value <= std::invoke(measure, top.back().usage))) return;
    top.insert(std::ranges::partition_point(
                   top, [&](const UsageItem& each) { return std::invoke(measure, each.usage) >= value; }),
               {std::string(name), branch, usage});
    if (top.size() > limit) top.pop_back();
}

void listChildren(const StoreHistory& history, std::size_t limit, UsageReport& report) {
    constexpr int kMaxSkippedLevels = 8;
    for (int skipped = 0;; ++skipped) {
        report.largestChildren = report.mostWrittenChildren = {};
        report.otherChildren = 0;
        history.visitChildren(report.level, [&](std::string_view name, bool branch, KeyRange keys) {
            const Usage usage = history.usage(keys);
            // kube-apiserver keeps this small key outside its prefix.
            if (usage.bytes() > 0 && name != "compact_rev_key") ++report.otherChildren;
            keepIfAmongTop(report.largestChildren, limit, &Usage::bytes, name, branch, usage);
            keepIfAmongTop(report.mostWrittenChildren, limit, &Usage::writes, name, branch, usage);
        });
        if (report.otherChildren != 1 || !report.largestChildren.front().branch || skipped == kMaxSkippedLevels) break;
        report.level = report.largestChildren.front().name;
    }
    report.otherChildren -= std::min<std::uint64_t>(report.otherChildren, report.largestChildren.size());
    report.otherUsage = history.usage(history.find(report.level, true));
    for (const UsageItem& child : report.largestChildren) report.otherUsage = report.otherUsage - child.usage;
}

void addReclaimable(const HistoryInfo& info, const Usage& all, UsageReport& report) {
    constexpr std::uint64_t kRowBytes = 50, kEmptyBytes = 20 << 10, kKeptPercent = 70, kCompactedPercent = 90;
    if (!report.freeBytes) return;
    // The overhead of keys is assumed to shrink with the rows. bbolt leaves a page at least about half full, so
    // anything beyond twice their size is something else, which stays. Defragmenting fills pages to 90%.
    const OtherUsage other = info.otherUsage.value_or(OtherUsage());
    const std::uint64_t rowBytes = all.bytes() + kRowBytes * (all.keys + all.oldVersions) + 1,
                        fixedBytes = other.leaseBytes + other.userBytes + other.memberBytes,
                        keyOverhead = std::min(report.otherBytes - std::min(report.otherBytes, fixedBytes * 10 / 9),
                                               2 * rowBytes + kEmptyBytes),
                        staying = info.otherUsage ? fixedBytes * 10 / 9 : report.otherBytes - keyOverhead;
    const double share = static_cast<double>(all.latestBytes + kRowBytes * all.keys) / static_cast<double>(rowBytes);
    const std::uint64_t defragmented = report.sizeBytes - *report.freeBytes,
                        compacted = kEmptyBytes + all.latestBytes + staying +
                                    static_cast<std::uint64_t>(share * static_cast<double>(keyOverhead));
    const bool compacts =
        all.oldVersions > 0 && percent(compacted + *report.freeBytes, report.sizeBytes) < kCompactedPercent;
    const std::uint64_t kept = compacts ? compacted : defragmented;
    if (percent(kept, report.sizeBytes) >= (info.noSpaceAlarm ? kCompactedPercent : kKeptPercent)) return;

    // etcdctl gives up after 5 seconds by default. A repeated compaction fails, which must not stop the other commands.
    const std::string etcdctl = R"(etcdctl --endpoints "${ENDPOINTS:?}" --command-timeout 1h )";
    report.findings.push_back(
        {UsageFinding::Kind::reclaimable,
         {compacts
              ? RAFTARIUM_TEXT("History", "Compacting and then defragmenting would shrink the database to about {0}.")
              : RAFTARIUM_TEXT("History", "Defragmenting would shrink the database to about {0}."),
          {base::binarySize(kept)}},
         {compacts ? RAFTARIUM_TEXT("History",
                                    "Old versions take up {0}, and free pages {1}. Compacting discards the history, so "
                                    "save a snapshot first.")
                   : RAFTARIUM_TEXT("History", "Old versions take up {0}, and free pages {1}."),
          {base::binarySize(all.oldBytes), base::binarySize(*report.freeBytes)}},
         (compacts ? etcdctl + "compact --physical " + std::to_string(info.revision) + "; " : "") + etcdctl + "defrag" +
             (info.noSpaceAlarm ? " && " + etcdctl + "alarm disarm" : "")});
}

void noteOtherUsage(const OtherUsage& other, UsageReport& report) {
    constexpr std::uint64_t kLargeBytes = 100 << 10, kLargePercent = 5, kLargeFileBytes = 1 << 20;
    const auto isLarge = [&](std::uint64_t bytes) {
        return bytes >= kLargeBytes &&
               (percent(bytes, report.sizeBytes) >= kLargePercent || bytes >= 100 * kLargeBytes);
    };
    if (isLarge(other.leaseBytes))
        report.notes.push_back({RAFTARIUM_TEXT("History",
                                               "{0} leases take up at least {1} of “Other”. Compacting does not remove "
                                               "them; they have to expire or be revoked."),
                                {other.leases, base::binarySize(other.leaseBytes)}});
    if (isLarge(other.userBytes))
        report.notes.push_back(
            {RAFTARIUM_TEXT("History",
                            "Users and roles take up at least {0} of “Other”. Compacting does not remove them."),
             {base::binarySize(other.userBytes)}});
    if (isLarge(other.memberBytes))
        report.notes.push_back(
            {RAFTARIUM_TEXT("History",
                            "Members and alarms take up at least {0} of “Other”. Compacting does not remove them."),
             {base::binarySize(other.memberBytes)}});
    constexpr std::uint64_t kUsualWalBytes = 7 * 64'000'000;  // five segments, the open one and a spare
    if (other.walBytes > kUsualWalBytes)
        report.notes.push_back(
            {RAFTARIUM_TEXT("History",
                            "The WAL takes up another {0}, which neither the quota nor a compaction affects."),
             {base::binarySize(other.walBytes)}});
    if (other.snapBytes >= kLargeFileBytes)
        report.notes.push_back(
            {RAFTARIUM_TEXT("History", "The .snap files, which hold the keys of the v2 API, take up another {0}."),
             {base::binarySize(other.snapBytes)}});
    if (other.otherFileBytes >= kLargeFileBytes)
        report.notes.push_back(
            {RAFTARIUM_TEXT("History", "Other files in the data directory take up {0}. The largest is {1}."),
             {base::binarySize(other.otherFileBytes), base::byteText(other.largestOtherFile)}});
}

void addFindings(const StoreHistory& history, const Usage& all, UsageReport& report) {
    using enum UsageFinding::Kind;
    constexpr std::uint64_t kLargeKeyPercent = 20, kManyKeys = 1000, kKeyBytes = 100;
    if (!report.largestKeys.empty() &&
        percent(report.largestKeys.front().usage.bytes(), report.sizeBytes) >= kLargeKeyPercent) {
        const UsageItem& key = report.largestKeys.front();
        report.findings.push_back(
            {largeKey,
             {RAFTARIUM_TEXT("History", "One key takes up {0}% of the database."),
              {percent(key.usage.bytes(), report.sizeBytes)}},
             {RAFTARIUM_TEXT("History", "The latest version of {0} takes up {1}, and its old versions {2}."),
              {base::byteTextEnds(key.name, kKeyBytes), base::binarySize(key.usage.latestBytes),
               base::binarySize(key.usage.oldBytes)}},
             key.name});
    }
    addReclaimable(history.info(), all, report);
    history.visitChildren(report.level, [&](std::string_view name, bool branch, KeyRange keys) {
        const Usage usage = branch ? history.usage(keys) : Usage();
        if (usage.keys < kManyKeys || 2 * usage.keys <= all.keys) return;
        report.findings.push_back(
            {manyKeys,
             {RAFTARIUM_TEXT("History", "{0} has {1}% of the keys, and takes up {2}% of the database."),
              {base::byteTextEnds(name, kKeyBytes), percent(usage.keys, all.keys),
               percent(usage.bytes(), report.sizeBytes)}},
             {RAFTARIUM_TEXT("History", "Its {0} keys and their old versions take up {1}."),
              {usage.keys, base::binarySize(usage.bytes())}},
             std::string(name)});
    });
}

std::string cell(const std::string& text) {
    constexpr std::size_t kWidth = 11;
    return std::string(kWidth - std::min(kWidth - 1, text.size()), ' ') + text;
}

std::string row(const Usage& usage, const std::string& name) {
    return cell(base::binarySize(usage.latestBytes)) + cell(base::binarySize(usage.oldBytes)) +
           cell(std::to_string(usage.keys)) + cell(std::to_string(usage.writes)) + "  " + name + "\n";
}

std::string table(const std::string& title, const std::vector<UsageItem>& items) {
    std::string text =
        items.empty() ? "" : "\n" + title + "\n" + cell("LATEST") + cell("OLD") + cell("KEYS") + cell("WRITES") + "\n";
    for (const UsageItem& item : items) text += row(item.usage, base::byteText(item.name));
    return text;
}

}  // namespace
}  // namespace usage

UsageReport reportUsage(const StoreHistory& history, const std::string& prefix, std::size_t limit) {
    constexpr std::uint64_t kMinBytesForFindings = 1 << 20;
    const HistoryInfo& info = history.info();
    const Usage all = history.usage(history.find({}, true));
    UsageReport report;
    report.latestBytes = all.latestBytes;
    report.oldBytes = all.oldBytes;
    report.sizeBytes = std::max(info.size.bytes, all.bytes());
    if (info.size.freeBytes) report.freeBytes = std::min(*info.size.freeBytes, report.sizeBytes - all.bytes());
    report.otherBytes = report.sizeBytes - all.bytes() - report.freeBytes.value_or(0);
    if (info.noSpaceAlarm)
        report.notes.push_back(
            {RAFTARIUM_TEXT("History",
                            "The NOSPACE alarm is active: a member exceeded its quota, so the cluster rejects puts. "
                            "Compact and defragment, or raise the quota, and then run etcdctl alarm disarm."),
             {}});
    if (info.partial && all.bytes() > 0)
        report.notes.push_back(
            {RAFTARIUM_TEXT("History",
                            "Not all versions have been read, so the counts and sizes of keys are lower bounds."),
             {}});
    if (info.size.bytes > 0 && report.sizeBytes > info.size.bytes)
        report.notes.push_back(
            {RAFTARIUM_TEXT("History", "The sizes of keys include writes that are not in the database file yet."), {}});

    if (info.otherUsage) usage::noteOtherUsage(*info.otherUsage, report);
    report.prefix = report.level = prefix;
    const usage::KeyRange keys = history.find(prefix, true);
    report.total = history.usage(keys);
    for (StoreHistory::KeyId id = keys.begin; id < keys.end; ++id) {
        const Usage one = history.usage({id, id + 1});
        usage::keepIfAmongTop(report.largestKeys, limit, &Usage::bytes, history.key(id), false, one);
        usage::keepIfAmongTop(report.mostWrittenKeys, limit, &Usage::writes, history.key(id), false, one);
    }
    usage::listChildren(history, limit, report);
    if (!info.partial && !info.hasOtherKeys && info.size.bytes >= kMinBytesForFindings)
        usage::addFindings(history, all, report);
    return report;
}

std::string usageHeadline(std::uint64_t sizeBytes, std::int64_t quotaBytes) {
    if (sizeBytes == 0) return "The size of the database is unknown.\n";
    const auto quota = static_cast<std::uint64_t>(quotaBytes > 0 ? quotaBytes : kDefaultQuotaBytes);
    const std::string share = (100 * sizeBytes < quota ? "under 1" : std::to_string(usage::percent(sizeBytes, quota))) +
                              (quotaBytes == 0 ? "% of the assumed default quota of " : "% of the quota of ") +
                              base::binarySize(quota);
    return "The database is " + base::binarySize(sizeBytes) + (quotaBytes < 0 ? "" : ", " + share) + ".\n";
}

std::string usageText(const UsageReport& report, const HistoryInfo& info) {
    const std::string atLeast = info.partial || info.hasOtherKeys ? "at least " : "";
    std::string text =
        "  Latest versions  " + atLeast + base::binarySize(report.latestBytes) + "\n  Old versions     " + atLeast +
        base::binarySize(report.oldBytes) + "\n  Other            " +
        (info.size.bytes > 0 ? base::binarySize(report.otherBytes) : "unknown") + "\n  Free pages       " +
        (report.freeBytes ? base::binarySize(*report.freeBytes) : "unknown") + "\n\nKeys" +
        (report.prefix.empty() ? "" : " with the prefix " + base::byteText(report.prefix)) + " at revision " +
        std::to_string(info.revision) + ": " + atLeast + std::to_string(report.total.keys) + " (" +
        base::binarySize(report.total.bytes()) + " with old versions)\nWrites" +
        (info.compactRevision > 0 ? " since the compaction at revision " + std::to_string(info.compactRevision) : "") +
        ": " + atLeast + std::to_string(report.total.writes) + "\n";
    if (const auto& other = info.otherUsage; other && other->walBytes > 0)
        text += "Besides the database: " + base::binarySize(other->walBytes) + " of WAL, " +
                base::binarySize(other->snapBytes) + " of .snap files, and " + base::binarySize(other->otherFileBytes) +
                " of other files\n";
    for (const base::Text& note : report.notes) text += note.english() + "\n";
    for (const UsageFinding& finding : report.findings)
        text += "\n" + finding.title.english() + "\n  " + finding.evidence.english() +
                (finding.kind == UsageFinding::Kind::reclaimable ? "\n  " + finding.target : "") + "\n";
    if (std::ranges::any_of(report.largestChildren, &UsageItem::branch)) {
        text += usage::table("Largest prefixes", report.largestChildren);
        if (report.otherChildren > 0)
            text += usage::row(report.otherUsage, "(" + std::to_string(report.otherChildren) + " more)");
        text += usage::table("Most written prefixes", report.mostWrittenChildren);
    }
    return text + usage::table("Largest keys", report.largestKeys) +
           usage::table("Most written keys", report.mostWrittenKeys);
}

std::optional<std::int64_t> parseBinarySize(std::string_view text) {
    std::string plain;
    for (const char character : text)
        if (character != ' ') plain += static_cast<char>(std::tolower(static_cast<unsigned char>(character)));
    double number = 0;
    const std::string unit = std::from_chars(plain.data(), plain.data() + plain.size(), number).ptr;
    for (const std::string letter : {"", "k", "m", "g", "t"}) {
        if (number >= 1 && number < 1e15 &&
            (unit == letter || unit == letter + "b" || unit == letter + "i" || unit == letter + "ib"))
            return std::llround(number);
        number *= 1024;
    }
    return std::nullopt;
}

}  // namespace raftarium::inspect
