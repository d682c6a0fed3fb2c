// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/telemetry/wal_reports.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/wire/requests.h"

#include <algorithm>
#include <array>
#include <utility>

namespace raftarium::node {
namespace {

static_assert(storage::WalRecordHead::kMaxBytes == telemetry::kWalHeadBytes);

// A protobuf field. The usual readers cannot be used here, because they reject a message that is cut off.
struct PartialField {
    std::uint64_t number = 0;
    std::uint64_t integer = 0;
    std::string_view bytes;  // as many as are present
};

std::optional<PartialField> takePartialField(std::string_view& rest) {
    constexpr std::uint64_t kVarint = 0, kLengthDelimited = 2;
    const auto tag = base::readVarint(rest);
    if (!tag) return std::nullopt;
    PartialField field{*tag >> 3, base::readVarint(rest).value_or(0), {}};
    if ((*tag & 7) == kLengthDelimited) {
        field.bytes = rest.substr(0, field.integer);
        rest.remove_prefix(field.bytes.size());
    } else if ((*tag & 7) != kVarint) {
        return std::nullopt;
    }
    return field;
}

// Returns the fields numbered 1 to 4, indexed by their number.
std::array<PartialField, 5> partialFieldsOf(std::string_view message) {
    std::array<PartialField, 5> fields{};
    while (const auto field = takePartialField(message))
        if (field->number < fields.size()) fields[field->number] = *field;
    return fields;
}

bool mayHoldSecret(std::string_view request) {
    constexpr auto kFirstAuthField = static_cast<std::uint64_t>(wire::RequestField::authEnable);
    constexpr auto kAuthFieldsEnd = static_cast<std::uint64_t>(wire::RequestField::clusterVersion);
    // The head is too short to show whether such a key's value is a Kubernetes Secret.
    if (request.contains("/secrets/")) return true;
    while (const auto field = takePartialField(request))
        if (field->number >= kFirstAuthField && field->number < kAuthFieldsEnd) return true;
    // The head may end within a varint. Anything longer that cannot be parsed is treated as secret.
    constexpr std::size_t kMaxVarintBytes = 10;
    return request.size() >= kMaxVarintBytes;
}

std::array<PartialField, 5> frameFieldsOf(const storage::WalRecordHead& head) {
    constexpr std::size_t kLengthWordBytes = 8;
    return partialFieldsOf(head.view().substr(kLengthWordBytes));
}

// Raftarium and etcd 3.5 propose only salted hashes, but etcd 3.4 proposes the password itself.
bool mayHoldPlainPassword(const storage::WalRecordHead& head) {
    const auto frame = frameFieldsOf(head);
    if (frame[1].integer != static_cast<std::uint64_t>(telemetry::WalRecordType::entry)) return false;
    std::string_view request = partialFieldsOf(frame[3].bytes)[4].bytes;
    while (const auto field = takePartialField(request)) {
        const auto is = [&field](wire::RequestField kind) { return field->number == static_cast<std::uint64_t>(kind); };
        if (!is(wire::RequestField::authenticate) && !is(wire::RequestField::userAdd) &&
            !is(wire::RequestField::userChangePassword))
            continue;
        // In all three requests, the password is field 2. A long user name can push it out of the head.
        const auto fields = partialFieldsOf(field->bytes);
        const bool isCutBeforePassword =
            field->bytes.size() < field->integer && fields[3].number == 0 && fields[4].number == 0;
        return fields[2].integer > 0 || isCutBeforePassword;
    }
    return false;
}

telemetry::WalRecord reportedRecordOf(const storage::WalRecordHead& head, bool withholdCrc) {
    telemetry::WalRecord record = walRecordOf(head);
    if (withholdCrc) record.head = base::Bytes::copyOf(head.view().substr(0, telemetry::kWalRedactedHeadBytes));
    return record;
}

}  // namespace

telemetry::WalRecord walRecordOf(const storage::WalRecordHead& head) {
    std::string_view bytes = head.view();
    const auto frame = frameFieldsOf(head);
    const auto data = partialFieldsOf(frame[3].bytes);
    telemetry::WalRecord record;
    record.type = static_cast<telemetry::WalRecordType>(frame[1].integer);  // the WAL has only valid types
    record.segment = head.position.segment;
    record.offset = head.position.offset;
    record.size = static_cast<std::uint32_t>(head.size);
    if (record.type == telemetry::WalRecordType::entry) {
        record.term = data[2].integer;
        record.index = data[3].integer;
        if (mayHoldSecret(data[4].bytes)) bytes = bytes.substr(0, telemetry::kWalRedactedHeadBytes);
    } else if (record.type == telemetry::WalRecordType::hardState) {
        record.term = data[1].integer;
        record.vote = data[2].integer;
        record.index = data[3].integer;
    } else if (record.type == telemetry::WalRecordType::snapshot) {
        record.index = data[1].integer;
        record.term = data[2].integer;
    }
    record.head = base::Bytes::copyOf(bytes);
    return record;
}

WalReports::WalReports(std::shared_ptr<storage::WalTailBuffer> buffer, std::optional<telemetry::WalReplay> replay)
    : m_buffer(std::move(buffer)), m_replay(replay), m_reported(m_buffer->end()), m_synced(m_reported.position) {
    checkForPasswords(0);
}

void WalReports::checkForPasswords(std::uint64_t firstRecord) {
    if (m_withholdCrcs) return;
    m_withholdCrcs = std::ranges::any_of(m_buffer->read(firstRecord, m_reported.records), mayHoldPlainPassword);
}

telemetry::WalWritten WalReports::writtenSince(std::uint64_t firstRecord, std::size_t maxRecords) const {
    const std::uint64_t count = m_reported.records - firstRecord;
    const auto heads =
        m_buffer->read(m_reported.records - std::min<std::uint64_t>(count, maxRecords), m_reported.records);
    telemetry::WalWritten written{
        {}, count - heads.size(), m_reported.lastIndex, m_reported.position.segment, m_reported.position.offset};
    written.records.reserve(heads.size());
    for (const storage::WalRecordHead& head : heads) written.records.push_back(reportedRecordOf(head, m_withholdCrcs));
    return written;
}

std::optional<telemetry::WalWritten> WalReports::takeWritten(std::size_t maxRecords) {
    if (m_buffer->records() == m_reported.records) return std::nullopt;
    const std::uint64_t firstRecord = std::exchange(m_reported, m_buffer->end()).records;
    checkForPasswords(firstRecord);
    return writtenSince(firstRecord, maxRecords);
}

telemetry::WalTail WalReports::tail() const {
    telemetry::WalTail out{writtenSince(0, telemetry::kMaxWalRecords), std::nullopt, m_synced.segment, m_synced.offset,
                           m_replay};
    if (m_reported.snapshot) out.snapshot = reportedRecordOf(*m_reported.snapshot, m_withholdCrcs);
    return out;
}

}  // namespace raftarium::node
