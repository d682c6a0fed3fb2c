// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/storage_codec.h"

#include "cluster/common/telemetry/codec_enums.h"
#include "cluster/common/telemetry/secret_key.h"

namespace raftarium::telemetry {
namespace {

void encodeRecord(const WalRecord& record, v1::WalRecord& out) {
    out.set_type(toProto(record.type));
    out.set_segment(record.segment);
    out.set_offset(record.offset);
    out.set_size(record.size);
    out.set_index(record.index);
    out.set_term(record.term);
    out.set_vote(record.vote);
    out.set_head(preview(record.head.view(), kWalHeadBytes));
}

WalRecord decodeRecord(const v1::WalRecord& in) {
    return {.type = fromProto(in.type(), WalRecordType::unknown),
            .segment = in.segment(),
            .offset = in.offset(),
            .size = in.size(),
            .index = in.index(),
            .term = in.term(),
            .vote = in.vote(),
            .head = bytesOf(in.head())};
}

void encodeReplay(const WalReplay& replay, v1::WalReplay& out) {
    out.set_snapshot_index(replay.snapshotIndex);
    out.set_consistent_index(replay.consistentIndex);
    out.set_commit_index(replay.commitIndex);
    out.set_last_index(replay.lastIndex);
}

WalReplay decodeReplay(const v1::WalReplay& in) {
    return {.snapshotIndex = in.snapshot_index(),
            .consistentIndex = in.consistent_index(),
            .commitIndex = in.commit_index(),
            .lastIndex = in.last_index()};
}

void encodeTail(const WalTail& tail, v1::WalTail& out) {
    encode(tail.written, *out.mutable_written());
    if (tail.snapshot) encodeRecord(*tail.snapshot, *out.mutable_snapshot());
    out.set_synced_segment(tail.syncedSegment);
    out.set_synced_offset(tail.syncedOffset);
    if (tail.replay) encodeReplay(*tail.replay, *out.mutable_replay());
}

WalTail decodeTail(const v1::WalTail& in) {
    WalTail tail;
    tail.written = telemetry::decode(in.written());
    if (in.has_snapshot()) tail.snapshot = decodeRecord(in.snapshot());
    tail.syncedSegment = in.synced_segment();
    tail.syncedOffset = in.synced_offset();
    if (in.has_replay()) tail.replay = decodeReplay(in.replay());
    return tail;
}

void encodeRecent(const RecentChanges& recent, v1::RecentChanges& out) {
    for (const KeyChanged& change : recent.changes) encode(change, *out.add_changes());
    out.set_complete_from(recent.completeFrom);
    out.set_keys(recent.keys);
    out.set_finished_compaction(recent.finishedCompaction);
}

RecentChanges decodeRecent(const v1::RecentChanges& in) {
    RecentChanges recent{{}, in.complete_from(), in.keys(), in.finished_compaction()};
    for (const v1::KeyChanged& change : in.changes()) recent.changes.push_back(telemetry::decode(change));
    return recent;
}

}  // namespace

void encode(const KeyChanged& change, v1::KeyChanged& out) {
    out.set_main(change.main);
    out.set_sub(change.sub);
    out.set_deleted(change.deleted);
    out.set_key(preview(change.key.view(), kKeyPreviewBytes));
    if (!isSecret(change.key.view(), change.value.view()))
        out.set_value(preview(change.value.view(), kValuePreviewBytes));
    out.set_value_size(change.valueSize);
    out.set_version(change.version);
    out.set_create_revision(change.createRevision);
    out.set_lease(change.lease);
    out.set_index(change.index);
    out.set_request_id(change.requestId);
}

KeyChanged decode(const v1::KeyChanged& in) {
    return {.main = in.main(),
            .sub = in.sub(),
            .deleted = in.deleted(),
            .key = bytesOf(in.key()),
            .value = bytesOf(in.value()),
            .valueSize = in.value_size(),
            .version = in.version(),
            .createRevision = in.create_revision(),
            .lease = in.lease(),
            .index = in.index(),
            .requestId = in.request_id()};
}

void encode(const KeyRead& read, v1::KeyRead& out) {
    out.set_key(preview(read.key.view(), kKeyPreviewBytes));
    out.set_range_end(preview(read.rangeEnd.view(), kKeyPreviewBytes));
    out.set_requested_revision(read.requestedRevision);
    out.set_revision(read.revision);
    out.set_serializable(read.serializable);
    out.set_outcome(toProto(read.outcome));
    out.set_main(read.main);
    out.set_sub(read.sub);
    if (!isSecret(read.key.view(), read.value.view())) out.set_value(preview(read.value.view(), kValuePreviewBytes));
    out.set_value_size(read.valueSize);
    out.set_count(read.count);
}

KeyRead decode(const v1::KeyRead& in) {
    return {.key = bytesOf(in.key()),
            .rangeEnd = bytesOf(in.range_end()),
            .requestedRevision = in.requested_revision(),
            .revision = in.revision(),
            .serializable = in.serializable(),
            .outcome = fromProto(in.outcome(), ReadOutcome::unknown),
            .main = in.main(),
            .sub = in.sub(),
            .value = bytesOf(in.value()),
            .valueSize = in.value_size(),
            .count = in.count()};
}

void encode(const BackendSaved& saved, v1::BackendSaved& out) {
    out.set_consistent_index(saved.consistentIndex);
    out.set_revision(saved.revision);
    out.set_size(saved.size);
    out.set_size_in_use(saved.sizeInUse);
    out.set_quota(saved.quota);
}

BackendSaved decode(const v1::BackendSaved& in) {
    return {.consistentIndex = in.consistent_index(),
            .revision = in.revision(),
            .size = in.size(),
            .sizeInUse = in.size_in_use(),
            .quota = in.quota()};
}

void encode(const WatcherAdvanced& advanced, v1::WatcherAdvanced& out) {
    out.set_stream(advanced.stream);
    out.set_watcher(advanced.watcher);
    out.set_next_revision(advanced.nextRevision);
}

WatcherAdvanced decode(const v1::WatcherAdvanced& in) {
    return {.stream = in.stream(), .watcher = in.watcher(), .nextRevision = in.next_revision()};
}

void encode(const WatchQueue& queue, v1::WatchQueue& out) {
    out.set_stream(queue.stream);
    out.set_length(queue.length);
    out.set_capacity(queue.capacity);
    out.set_blocked(queue.blocked);
    out.set_sent_revision(queue.sentRevision);
}

WatchQueue decode(const v1::WatchQueue& in) {
    return {.stream = in.stream(),
            .length = in.length(),
            .capacity = in.capacity(),
            .blocked = in.blocked(),
            .sentRevision = in.sent_revision()};
}

void encode(const HeldBatch& held, v1::HeldBatch& out) {
    out.set_first_revision(held.firstRevision);
    out.set_last_revision(held.lastRevision);
    out.set_events(held.events);
}

HeldBatch decode(const v1::HeldBatch& in) {
    return {.firstRevision = in.first_revision(), .lastRevision = in.last_revision(), .events = in.events()};
}

void encode(const WalWritten& written, v1::WalWritten& out) {
    for (const WalRecord& record : written.records) encodeRecord(record, *out.add_records());
    out.set_omitted(written.omitted);
    out.set_last_index(written.lastIndex);
    out.set_segment(written.segment);
    out.set_offset(written.offset);
}

WalWritten decode(const v1::WalWritten& in) {
    WalWritten written{{}, in.omitted(), in.last_index(), in.segment(), in.offset()};
    for (const v1::WalRecord& record : in.records()) written.records.push_back(decodeRecord(record));
    return written;
}

void toProto(const Holds& holds, v1::Holds& out) {
    out.set_backend_commit(holds.backendCommit);
    out.set_watch_catch_up(holds.watchCatchUp);
    out.set_compaction(holds.compaction);
}

Holds fromProto(const v1::Holds& in) { return {in.backend_commit(), in.watch_catch_up(), in.compaction()}; }

void encodeStorageState(const FullState& state, v1::FullState& out) {
    if (state.recentChanges) encodeRecent(*state.recentChanges, *out.mutable_recent_changes());
    if (state.wal) encodeTail(*state.wal, *out.mutable_wal());
    if (state.backend) encode(*state.backend, *out.mutable_backend());
    for (const WatchQueue& queue : state.watchQueues) encode(queue, *out.add_watch_queues());
    if (state.holds.any()) toProto(state.holds, *out.mutable_holds());
}

void decodeStorageState(const v1::FullState& in, FullState& out) {
    if (in.has_recent_changes()) out.recentChanges = decodeRecent(in.recent_changes());
    if (in.has_wal()) out.wal = decodeTail(in.wal());
    if (in.has_backend()) out.backend = decode(in.backend());
    for (const v1::WatchQueue& queue : in.watch_queues()) out.watchQueues.push_back(decode(queue));
    out.holds = fromProto(in.holds());
}

}  // namespace raftarium::telemetry
