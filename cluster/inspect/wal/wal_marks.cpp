// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_marks.h"

#include "cluster/common/base/protobuf_fields.h"

#include <array>

namespace raftarium::inspect {

namespace {

// The first three numbers of a record's data, without copying what follows them.
void readNumbers(std::string_view data, WalMark& mark) {
    std::array<std::uint64_t, 4> values{};
    base::FieldReader fields(data);
    while (fields.next() && fields.number() < values.size() && fields.isVarint()) {
        values[fields.number()] = fields.integer();
        if (fields.number() == 3) break;
    }
    switch (mark.kind) {
        case WalRecordKind::entry:
            mark.confChange = values[1] != 0;
            mark.term = values[2];
            mark.index = values[3];
            break;
        case WalRecordKind::state:
            mark.term = values[1];
            mark.vote = values[2];
            mark.index = values[3];
            break;
        case WalRecordKind::snapshot:
            mark.index = values[1];
            mark.term = values[2];
            break;
        default:
            break;
    }
}

}  // namespace

WalMark markOf(const WalSeen& seen) {
    WalMark mark;
    mark.offset = seen.frame.offset;
    mark.segment = static_cast<std::uint32_t>(seen.sequence);
    mark.bytes = static_cast<std::uint32_t>(seen.frame.end() - seen.frame.offset);
    mark.crc = seen.frame.crc;
    mark.crcOk = seen.crcComputed == seen.frame.crc;
    mark.kind = static_cast<WalRecordKind>(seen.frame.type);
    readNumbers(seen.frame.data, mark);
    return mark;
}

base::Result<WalMarks> readWalMarks(base::FileSystem& fs, const std::string& directory, const WalPosition& from,
                                    std::size_t recordsMax) {
    std::vector<WalMark> marks;
    auto walked = walkWal(fs, directory, from, recordsMax, [&marks](const WalSeen& seen) -> base::Result<WalNext> {
        marks.push_back(markOf(seen));
        return WalNext::goOn;
    });
    if (!walked) return walked.error();
    return WalMarks{std::move(*walked), std::move(marks)};
}

WalPosition positionOf(const WalMark& mark, const WalMark* before) {
    return {mark.segment, mark.offset, before ? before->crc : 0, before != nullptr};
}

}  // namespace raftarium::inspect
