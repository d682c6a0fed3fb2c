// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/disk_record_bytes.h"

#include "cluster/common/base/coding.h"

#include <algorithm>

namespace raftarium::observe {
namespace {

// base::FieldReader rejects a field that is cut short, which is the usual case here.
std::vector<RecordField> recordFieldsIn(std::string_view head, std::size_t begin, std::size_t end) {
    std::vector<RecordField> fields;
    const std::size_t known = std::min(end, head.size());
    while (begin < known) {
        std::string_view rest = head.substr(begin, known - begin);
        const auto tag = base::readVarint(rest);
        const auto value = tag ? base::readVarint(rest) : std::nullopt;
        if (!tag || !value || (*tag % 8 != 0 && *tag % 8 != 2)) break;
        const std::size_t next = known - rest.size();
        RecordField field{static_cast<std::uint32_t>(*tag / 8), begin, begin + 1, next, *value, *tag % 8 == 2};
        if (field.isBytes) {
            if (*value > end - next) break;
            field.valueBegin = next;
            field.end = next + static_cast<std::size_t>(*value);
        }
        fields.push_back(field);
        begin = field.end;
    }
    return fields;
}

std::vector<RecordField> recordFieldsIn(std::string_view head, const std::optional<RecordField>& message) {
    return message && message->isBytes ? recordFieldsIn(head, message->valueBegin, message->end)
                                       : std::vector<RecordField>();
}

std::optional<RecordField> recordField(const std::vector<RecordField>& fields, std::uint32_t number) {
    for (const RecordField& field : fields)
        if (field.number == number) return field;
    return std::nullopt;
}

}  // namespace

RecordBytes decodeRecordBytes(std::string_view head) {
    constexpr std::uint64_t kMaxLength = 1U << 30;
    constexpr std::uint32_t kEntryDataField = 4;  // of raftpb.Entry
    constexpr std::uint32_t kPutField = 4;        // of etcdserverpb.InternalRaftRequest
    RecordBytes bytes;
    if (head.size() < kLengthWordBytes) return bytes;
    std::uint64_t length = 0;
    for (std::size_t i = 0; i + 1 < kLengthWordBytes; ++i)
        length |= std::uint64_t{static_cast<unsigned char>(head[i])} << (8 * i);
    if (length > kMaxLength) return bytes;
    bytes.length = length;
    const auto flags = static_cast<unsigned char>(head[kLengthWordBytes - 1]);
    bytes.padding = flags >= 0x80 ? flags % 8U : 0;
    const auto fields = recordFieldsIn(head, kLengthWordBytes, kLengthWordBytes + static_cast<std::size_t>(length));
    bytes.type = recordField(fields, 1);
    bytes.crc = recordField(fields, 2);
    bytes.data = recordField(fields, 3);
    bytes.dataFields = recordFieldsIn(head, bytes.data);
    const auto entryType = recordField(bytes.dataFields, 1);
    const bool isEntry = bytes.type && bytes.type->value == static_cast<std::uint64_t>(WalRecordType::entry);
    if (!isEntry || (entryType && entryType->value != 0)) return bytes;
    const auto request = recordFieldsIn(head, recordField(bytes.dataFields, kEntryDataField));
    const auto put = recordFieldsIn(head, recordField(request, kPutField));
    bytes.key = recordField(put, 1);
    bytes.value = recordField(put, 2);
    return bytes;
}

std::optional<bool> crcMatches(std::string_view previousHead, std::string_view head) {
    const std::optional<RecordField> previous = decodeRecordBytes(previousHead).crc;
    const RecordBytes bytes = decodeRecordBytes(head);
    if (!previous || !bytes.crc || !bytes.data || bytes.data->end > head.size()) return std::nullopt;
    const std::string_view data = head.substr(bytes.data->valueBegin, bytes.data->end - bytes.data->valueBegin);
    return base::crc32c(static_cast<std::uint32_t>(previous->value), data) == bytes.crc->value;
}

}  // namespace raftarium::observe
