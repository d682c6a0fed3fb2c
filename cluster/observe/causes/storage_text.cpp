// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/causes/storage_text.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/observe/feed/feed_parts.h"

#include <algorithm>

namespace raftarium::observe {
namespace {

std::string keyInSentence(const base::Bytes& key) {
    constexpr std::size_t kKeyBytes = 48;
    return base::byteTextEnds(key.view(), kKeyBytes);
}

struct StorageSentence {
    using MaybeText = std::optional<base::Text>;
    using Text = base::Text;
    const std::string name;
    const Source source;

    MaybeText operator()(const KeyChanged& change) const {
        if (change.index == 0 && source != Source::reported)  // a watch does not say which entry it was
            return Text{change.deleted
                            ? RAFTARIUM_TEXT("Why", "A watch on {0} shows that {1} was deleted at revision {2}")
                            : RAFTARIUM_TEXT("Why", "A watch on {0} shows that {1} was written at revision {2}"),
                        {name, keyInSentence(change.key), change.main}};
        if (change.deleted)
            return Text{RAFTARIUM_TEXT(
                            "Why", "{0} applies entry {1}, which deletes {2} and leaves a tombstone at revision {3}"),
                        {name, change.index, keyInSentence(change.key), change.main}};
        return Text{RAFTARIUM_TEXT("Why", "{0} applies entry {1}, which writes version {2} of {3} at revision {4}"),
                    {name, change.index, change.version, keyInSentence(change.key), change.main}};
    }
    MaybeText operator()(const KeyRead& read) const {
        const std::int64_t revision = read.requestedRevision > 0 ? read.requestedRevision : read.revision;
        const std::string key = keyInSentence(read.key);
        switch (read.outcome) {
            case ReadOutcome::found:
                if (!read.rangeEnd.view().empty())
                    return Text{RAFTARIUM_TEXT("Why",
                                               "{0} reads the range from {1} at revision {2}, and the first key is in "
                                               "backend row {3}.{4}"),
                                {name, key, revision, read.main, read.sub}};
                return Text{RAFTARIUM_TEXT("Why",
                                           "{0} returns backend row {1}.{2} because it is the newest change to {3} at "
                                           "or before revision {4}"),
                            {name, read.main, read.sub, key, revision}};
            case ReadOutcome::absent:
                return Text{
                    RAFTARIUM_TEXT("Why", "{0} returns nothing for {1} because no matching key exists at revision {2}"),
                    {name, key, revision}};
            case ReadOutcome::compacted:
                return Text{
                    RAFTARIUM_TEXT("Why", "{0} rejects the read of {1} because revision {2} has been compacted"),
                    {name, key, revision}};
            case ReadOutcome::future:
                return Text{
                    RAFTARIUM_TEXT(
                        "Why", "{0} rejects the read of {1} at revision {2} because its store is only at revision {3}"),
                    {name, key, revision, read.revision}};
            case ReadOutcome::unknown:
                break;
        }
        return std::nullopt;
    }
    MaybeText operator()(const WalWritten& written) const {
        if (written.records.empty()) return std::nullopt;
        const auto entry = std::find_if(written.records.rbegin(), written.records.rend(),
                                        [](const WalRecord& record) { return record.type == WalRecordType::entry; });
        return explainWalRecord(entry == written.records.rend() ? written.records.back() : *entry, name);
    }
    MaybeText operator()(const WalSynced& sync) const {
        if (source != Source::reported)  // the fsync itself cannot be observed
            return Text{RAFTARIUM_TEXT("Why", "{0} has stored its log up to entry {1}"), {name, sync.index}};
        return Text{RAFTARIUM_TEXT("Why", "{0} calls fsync, which makes its WAL durable up to entry {1}"),
                    {name, sync.index}};
    }
    MaybeText operator()(const BackendSaved& saved) const {
        return Text{
            RAFTARIUM_TEXT(
                "Why", "{0} saves its backend with consistent index {1}, so a restart replays only the later entries"),
            {name, saved.consistentIndex}};
    }
    MaybeText operator()(const Compacted& compacted) const {
        if (compacted.finished && source == Source::reported)  // otherwise the number of rows is unknown
            return Text{
                RAFTARIUM_TEXT(
                    "Why",
                    "{0} finishes the compaction at revision {1} and removes obsolete backend rows ({2} in total)"),
                {name, compacted.revision, compacted.rowsRemoved}};
        return Text{
            RAFTARIUM_TEXT(
                "Why", "{0} compacts its store at revision {1}, so earlier revisions can no longer be read or watched"),
            {name, compacted.revision}};
    }
    MaybeText operator()(const WatchDelivered& delivered) const {
        return Text{
            RAFTARIUM_TEXT("Why",
                           "{0} sends revision {1} to watcher {2} because it changed a key that the watcher covers"),
            {name, delivered.lastRevision, delivered.watcher}};
    }
    MaybeText operator()(const WatcherAdvanced& advanced) const {
        return Text{RAFTARIUM_TEXT(
                        "Why", "Unsynced watcher {1} on {0} has read a batch of history and continues at revision {2}"),
                    {name, advanced.watcher, advanced.nextRevision}};
    }
    MaybeText operator()(const WatchQueue& queue) const {
        if (queue.blocked)
            return Text{
                RAFTARIUM_TEXT(
                    "Why",
                    "Flow control blocks stream {1} on {0} because the client is not reading (queue: {2} of {3})"),
                {name, queue.stream, queue.length, queue.capacity}};
        return Text{
            RAFTARIUM_TEXT("Why", "Stream {1} on {0} is not blocked, so events leave its queue (queue: {2} of {3})"),
            {name, queue.stream, queue.length, queue.capacity}};
    }
    MaybeText operator()(const WatcherMoved& moved) const {
        const Watcher& watcher = moved.watcher;
        const std::vector<base::TextValue> values{name, watcher.id, textOf(moved.cause)};
        switch (watcher.group) {
            case WatcherGroup::none:
                return Text{RAFTARIUM_TEXT("Why", "Watcher {1} on {0} is canceled ({2})"), values};
            case WatcherGroup::synced:
                if (moved.cause == WatcherCause::created && watcher.nextRevision > 0)
                    return Text{RAFTARIUM_TEXT("Why",
                                               "Watcher {1} on {0} starts as synced, so it gets each change from "
                                               "revision {2} on as it is applied"),
                                {name, watcher.id, watcher.nextRevision}};
                return Text{RAFTARIUM_TEXT(
                                "Why", "Watcher {1} on {0} is synced, so it gets each change as it is applied ({2})"),
                            values};
            case WatcherGroup::unsynced:
                return Text{
                    RAFTARIUM_TEXT(
                        "Why",
                        "Watcher {1} on {0} is unsynced, so it must first read the revisions that it missed ({2})"),
                    values};
            case WatcherGroup::victim:
                return Text{
                    RAFTARIUM_TEXT(
                        "Why",
                        "Watcher {1} on {0} is a victim, so it holds its events until its stream has room ({2})"),
                    values};
        }
        return std::nullopt;
    }
    template <typename Other>
    MaybeText operator()(const Other&) const {
        return std::nullopt;
    }
};

}  // namespace

std::optional<base::Text> explainStorageEvent(const Event& event, const ClusterState& before) {
    return std::visit(StorageSentence{before.nameOf(event.node), event.source}, event.kind);
}

base::Text explainWalRecord(const WalRecord& record, const std::string& nodeName) {
    switch (record.type) {
        case WalRecordType::entry:
            return {
                RAFTARIUM_TEXT(
                    "Why",
                    "{0} writes entry {1} of term {2} to its WAL because only durable copies count toward the quorum"),
                {nodeName, record.index, record.term}};
        case WalRecordType::hardState:
            return {RAFTARIUM_TEXT("Why",
                                   "{0} writes a HardState record so that its term ({1}), vote and commit index ({2}) "
                                   "survive a restart"),
                    {nodeName, record.term, record.index}};
        case WalRecordType::snapshot:
            return {RAFTARIUM_TEXT(
                        "Why", "{0} writes a snapshot record so that a restart needs only the entries after index {1}"),
                    {nodeName, record.index}};
        case WalRecordType::metadata:
            return {RAFTARIUM_TEXT("Why", "{0} starts each WAL segment with its member ID and cluster ID"), {nodeName}};
        case WalRecordType::crc:
            return {RAFTARIUM_TEXT("Why",
                                   "{0} starts each WAL segment with a CRC record, which continues the checksum of the "
                                   "previous segment"),
                    {nodeName}};
        case WalRecordType::unknown:
            break;
    }
    return {RAFTARIUM_TEXT("Why", "{0} wrote a WAL record of an unknown type"), {nodeName}};
}

}  // namespace raftarium::observe
