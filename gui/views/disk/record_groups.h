// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function turns a WAL record into the labeled groups of bytes that the record panel draws.
#pragma once

#include "gui/views/disk/disk_moment.h"

namespace raftarium::gui::diskview {

struct ShownByte {
    QString text;  // two hex digits, or an ellipsis for bytes that are left out or were not recorded
    bool carriesValue = false;
};

struct ByteGroup {
    enum class Style : std::uint8_t { plain, data, term, damaged };
    QString name, value;
    std::vector<ShownByte> bytes;
    Style style = Style::plain;
};

struct RecordGroups {
    std::vector<ByteGroup> frame;  // the length word, type, CRC, data header and padding
    std::vector<ByteGroup> data;   // the fields inside the data
    QString note;                  // explains the bytes of a put, or why some are missing
};

// No group shows more than `maxBytes`.
RecordGroups recordGroups(const Canvas& canvas, const DiskMoment& moment, const observe::WalRecord& record,
                          std::size_t maxBytes);

}  // namespace raftarium::gui::diskview
