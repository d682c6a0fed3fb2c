// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_record.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/protobuf_fields.h"
#include "cluster/server/wire/request_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::inspect {

namespace {

using base::FieldReader;
using storage::WalFrame;

// Decodes as much as possible, because a tool should show damaged records, too.
void describe(const WalFrame& frame, WalRecordInfo& record) {
    record.kind = static_cast<WalRecordKind>(frame.type);
    switch (record.kind) {
        case WalRecordKind::metadata:
            record.kindName = "metadata";
            if (const auto metadata = storage::decodeWalMetadata(frame.data)) {
                record.text = {RAFTARIUM_TEXT("Wal", "node {0}, cluster {1}"),
                               {base::hexId(metadata->nodeId), base::hexId(metadata->clusterId)}};
            }
            break;
        case WalRecordKind::entry:
            record.kindName = "entry";
            if (const auto entry = storage::decodeWalEntry(frame.data)) {
                static constexpr const char* kinds[] = {"normal", "conf change", "conf change v2"};
                record.kindName = kinds[static_cast<std::size_t>(entry->type)];
                record.term = entry->term;
                record.index = entry->index;
                record.text = {RAFTARIUM_TEXT("Wal", "{0}"), {wire::describeEntry(*entry)}};
            }
            break;
        case WalRecordKind::state:
            record.kindName = "state";
            if (const auto state = storage::decodeWalState(frame.data)) {
                record.term = state->term;
                record.vote = state->vote;
                record.index = state->commit;
                if (state->vote == 0)
                    record.text = {RAFTARIUM_TEXT("Wal", "term {0}, no vote, commit {1}"),
                                   {state->term, state->commit}};
                else
                    record.text = {RAFTARIUM_TEXT("Wal", "term {0}, vote {1}, commit {2}"),
                                   {state->term, base::hexId(state->vote), state->commit}};
            }
            break;
        case WalRecordKind::crc:
            record.kindName = "crc";
            record.text = {RAFTARIUM_TEXT("Wal", "CRC seed"), {}};
            break;
        case WalRecordKind::snapshot:
            record.kindName = "snapshot";
            if (const auto mark = storage::decodeWalSnapshotMark(frame.data)) {
                record.term = mark->term;
                record.index = mark->index;
                if (mark->confState.voters.empty())  // etcd 3.4 wrote no members there
                    record.text = {RAFTARIUM_TEXT("Wal", "index {0}, term {1}"), {mark->index, mark->term}};
                else
                    record.text = {
                        RAFTARIUM_TEXT("Wal", "index {0}, term {1}, {2} voters, {3} learners"),
                        {mark->index, mark->term, mark->confState.voters.size(), mark->confState.learners.size()}};
            }
            break;
        case WalRecordKind::unknown:
            break;
    }
    if (*record.text.pattern.source == '\0') record.text = {RAFTARIUM_TEXT("Wal", "cannot be decoded"), {}};
}

void markSpans(WalRecordInfo& record) {
    record.lengthWord = {0, 8};
    const std::string_view body = std::string_view(record.raw).substr(8, record.length);
    FieldReader fields(body);
    while (fields.next()) {
        const ByteSpan span{static_cast<std::uint32_t>(8 + fields.start()),
                            static_cast<std::uint32_t>(fields.end() - fields.start())};
        if (fields.number() == 1) record.typeField = span;
        if (fields.number() == 2) record.crcField = span;
        if (fields.number() == 3) {
            const auto bytes = static_cast<std::uint32_t>(fields.bytes().size());
            record.data = {static_cast<std::uint32_t>(8 + fields.end()) - bytes, bytes};
        }
    }
    record.paddingBytes = {static_cast<std::uint32_t>(8 + record.length), record.padding};
}

}  // namespace

WalRecordInfo recordOf(WalFrame frame, std::string raw) {
    WalRecordInfo record;
    record.raw = std::move(raw);
    if (frame.hasData)
        frame.data = std::string_view(record.raw)
                         .substr(static_cast<std::size_t>(frame.dataOffset - frame.offset), frame.data.size());
    record.offset = frame.offset;
    record.length = frame.length;
    record.padding = frame.padding;
    record.crcStored = record.crcComputed = frame.crc;
    describe(frame, record);
    markSpans(record);
    return record;
}

std::optional<WalRecordInfo> recordOfBytes(std::string raw) {
    storage::WalMemoryBytes bytes(raw);
    WalFrame frame;
    const auto parsed = storage::parseUncheckedWalFrame(bytes, 0, frame);
    if (!parsed || !*parsed) return std::nullopt;
    return recordOf(frame, std::move(raw));
}

}  // namespace raftarium::inspect
