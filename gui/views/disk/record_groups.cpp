// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/record_groups.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/observe/storage/disk_record_bytes.h"
#include "gui/views/disk/disk_text.h"

#include <array>

namespace raftarium::gui::diskview {
namespace {

using observe::RecordField;

template <typename Predicate>
std::vector<ShownByte> bytesBetween(std::string_view head, std::size_t begin, std::size_t end, std::size_t maxBytes,
                                    Predicate carriesValue) {
    std::vector<ShownByte> bytes;
    const std::size_t shownEnd = std::min({end, head.size(), begin + maxBytes});
    for (std::size_t i = begin; i < shownEnd; ++i)
        bytes.push_back({hexText(static_cast<unsigned char>(head[i]), 2), carriesValue(i)});
    if (shownEnd < end) bytes.push_back({QStringLiteral("…")});
    return bytes;
}

std::vector<ShownByte> fieldBytes(std::string_view head, const RecordField& field, std::size_t end,
                                  std::size_t maxBytes) {
    return bytesBetween(head, field.begin, end, maxBytes, [&](std::size_t i) { return i > field.begin; });
}

QString recordTypeName(observe::WalRecordType type) {
    constexpr std::array<const char*, 6> kNames{"?", "metadata", "entry", "state", "crc", "snapshot"};
    return QString::fromLatin1(kNames[std::min(static_cast<std::size_t>(type), kNames.size() - 1)]);
}

ByteGroup dataGroup(const Canvas& canvas, const observe::WalRecord& record, const RecordField& field) {
    using observe::WalRecordType;
    const auto is = [&](WalRecordType type, std::uint32_t number) {
        return record.type == type && field.number == number;
    };
    ByteGroup group{QCoreApplication::translate("DiskView", "data"),
                    field.isBytes ? QCoreApplication::translate("DiskView", "%1 bytes").arg(field.value)
                                  : QString::number(field.value),
                    {}};
    if (is(WalRecordType::entry, 1)) group.name = QCoreApplication::translate("DiskView", "type");
    if (is(WalRecordType::entry, 3) || is(WalRecordType::snapshot, 1))
        group.name = QCoreApplication::translate("DiskView", "index");
    if (is(WalRecordType::hardState, 3)) group.name = QCoreApplication::translate("DiskView", "commit");
    if (is(WalRecordType::snapshot, 3)) group.name = QCoreApplication::translate("DiskView", "members");
    if (is(WalRecordType::entry, 2) || is(WalRecordType::hardState, 1) || is(WalRecordType::snapshot, 2)) {
        group.name = QCoreApplication::translate("DiskView", "term");
        group.style = ByteGroup::Style::term;
    }
    if (is(WalRecordType::hardState, 2))
        group = {QCoreApplication::translate("DiskView", "vote"),
                 field.value == 0 ? QCoreApplication::translate("DiskView", "none") : nodeName(canvas, field.value),
                 {}};
    if (is(WalRecordType::metadata, 1)) group = {QCoreApplication::translate("DiskView", "node ID"), {}, {}};
    if (is(WalRecordType::metadata, 2)) group = {QCoreApplication::translate("DiskView", "cluster ID"), {}, {}};
    return group;
}

bool isDamaged(const observe::DiskModel& disk, const observe::WalRecord& record) {
    for (std::size_t i = 1; i < disk.records.size(); ++i)
        if (&disk.records[i] == &record)
            return !observe::crcMatches(disk.records[i - 1].head.view(), record.head.view()).value_or(true);
    return false;
}

QString noteFor(const observe::WalRecord& record, const observe::RecordBytes& bytes) {
    const std::string_view head = record.head.view();
    if (head.size() < std::min<std::size_t>(record.size, observe::kWalHeadBytes))
        return QCoreApplication::translate("DiskView", "The remaining bytes were not recorded.");
    const auto isShort = [&](const std::optional<RecordField>& field) {
        return field && field->isBytes && field->value == 1 && field->end <= head.size();
    };
    if (!isShort(bytes.key) || !isShort(bytes.value)) return {};
    const auto hex = [&](const RecordField& field) {
        return QStringLiteral("0x") + hexText(static_cast<unsigned char>(head[field.valueBegin]), 2);
    };
    const auto text = [&](const RecordField& field) {
        return QString::fromStdString(base::byteText(head.substr(field.valueBegin, 1)));
    };
    return QCoreApplication::translate("DiskView", "%1 is “%2”, %3 is “%4”")
        .arg(hex(*bytes.key), text(*bytes.key), hex(*bytes.value), text(*bytes.value));
}

}  // namespace

RecordGroups recordGroups(const Canvas& canvas, const DiskMoment& moment, const observe::WalRecord& record,
                          std::size_t maxBytes) {
    const std::string_view head = record.head.view();
    const observe::RecordBytes bytes = observe::decodeRecordBytes(head);
    RecordGroups groups;
    groups.note = noteFor(record, bytes);
    if (!bytes.length) return groups;
    groups.frame.push_back({QCoreApplication::translate("DiskView", "length"), QString::number(*bytes.length),
                            bytesBetween(head, 0, observe::kLengthWordBytes, observe::kLengthWordBytes,
                                         [&](std::size_t i) { return (*bytes.length >> (8 * i)) != 0; })});
    if (bytes.type)
        groups.frame.push_back({QCoreApplication::translate("DiskView", "type"), recordTypeName(record.type),
                                fieldBytes(head, *bytes.type, bytes.type->end, maxBytes)});
    if (bytes.crc) {
        ByteGroup crc{QCoreApplication::translate("DiskView", "CRC"), hexText(bytes.crc->value, 8),
                      fieldBytes(head, *bytes.crc, bytes.crc->end, maxBytes)};
        if (isDamaged(*moment.disk, record))
            crc = {QCoreApplication::translate("DiskView", "CRC mismatch"), {}, crc.bytes, ByteGroup::Style::damaged};
        groups.frame.push_back(crc);
    } else if (bytes.type) {
        groups.frame.push_back(
            {QCoreApplication::translate("DiskView", "CRC"), notRecordedText(), {{QStringLiteral("…")}}});
    }
    if (bytes.data)
        groups.frame.push_back({QCoreApplication::translate("DiskView", "data"),
                                {},
                                fieldBytes(head, *bytes.data, bytes.data->valueBegin, maxBytes),
                                ByteGroup::Style::data});
    const std::size_t end = observe::kLengthWordBytes + static_cast<std::size_t>(*bytes.length);
    if (bytes.padding > 0)
        groups.frame.push_back(
            {QCoreApplication::translate("DiskView", "pad"),
             {},
             bytesBetween(head, end, end + bytes.padding, maxBytes < 16 ? 1 : 2, [](std::size_t) { return false; })});
    const auto isKeyOrValue = [&](std::size_t i) {
        const auto contains = [i](const std::optional<RecordField>& field) {
            return field && i >= field->valueBegin && i < field->end;
        };
        return contains(bytes.key) || contains(bytes.value);
    };
    for (const RecordField& field : bytes.dataFields) {
        ByteGroup& group = groups.data.emplace_back(dataGroup(canvas, record, field));
        group.bytes = field.isBytes ? bytesBetween(head, field.begin, field.end, maxBytes, isKeyOrValue)
                                    : fieldBytes(head, field, field.end, maxBytes);
        const observe::LogEntry* entry = moment.node->log.find(record.index);
        if (!field.isBytes || record.type != observe::WalRecordType::entry || entry == nullptr ||
            entry->term != record.term)
            continue;
        const QString operation = operationLabel(canvas, *entry->operation, 10 * canvas.minPixels);
        const bool isPut = entry->operation->kind == observe::OperationKind::put && !entry->operation->ignoreValue;
        if (!operation.isEmpty())
            group.value =
                QCoreApplication::translate("DiskView", "%1, %2 bytes")
                    .arg(isPut ? QStringLiteral("put ") + operation : operation, QString::number(field.value));
    }
    return groups;
}

}  // namespace raftarium::gui::diskview
