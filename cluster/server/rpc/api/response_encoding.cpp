// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/response_encoding.h"

#include "cluster/common/base/coding.h"

#include <memory>
#include <utility>
#include <vector>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kCopiedBytesMax = 4096;

using base::putVarint;
using base::varintSize;

constexpr char lengthTag(int field) { return static_cast<char>((field << 3) | 2); }
constexpr char varintTag(int field) { return static_cast<char>(field << 3); }

void appendNumber(std::string& out, int field, std::uint64_t value) {
    if (value == 0) return;
    out.push_back(varintTag(field));
    putVarint(out, value);
}

std::size_t numberSize(std::uint64_t value) { return value == 0 ? 0 : 1 + varintSize(value); }
std::size_t bytesSize(std::string_view value) {
    return value.empty() ? 0 : 1 + varintSize(value.size()) + value.size();
}

void appendBytes(std::string& out, int field, std::string_view value) {
    if (value.empty()) return;
    out.push_back(lengthTag(field));
    putVarint(out, value.size());
    out.append(value);
}

std::size_t keyValueSize(const mvcc::KeyValueView& kv) {
    return bytesSize(kv.key) + numberSize(static_cast<std::uint64_t>(kv.createRevision)) +
           numberSize(static_cast<std::uint64_t>(kv.modRevision)) + numberSize(static_cast<std::uint64_t>(kv.version)) +
           bytesSize(kv.value) + numberSize(static_cast<std::uint64_t>(kv.lease));
}

mvcc::KeyValueView viewOf(const mvcc::KeyValue& kv) {
    return {kv.key, kv.value, kv.createRevision, kv.modRevision, kv.version, kv.lease};
}

std::size_t fieldSize(std::size_t bodySize) { return 1 + varintSize(bodySize) + bodySize; }

// --- Txns ------------------------------------------------------------------------------------------------------------

constexpr int kSucceeded = 2, kResponses = 3;  // of a TxnResponse

// One response in a txn's, in the order in which they are written: what is nested follows what it stands in.
struct TxnPart {
    const mvcc::OperationResult* result = nullptr;
    std::size_t parent = 0;
    std::size_t size = 0;  // of the response; of an empty operation there is none
};

// The field of ResponseOp; 0: an empty operation.
int kindOf(const mvcc::OperationResult& result) {
    const auto* nested = std::get_if<mvcc::NestedResult>(&result.result);
    return nested != nullptr && *nested == nullptr ? 0 : static_cast<int>(result.result.index()) + 1;
}

std::size_t revisionSize(std::int64_t revision) { return fieldSize(numberSize(static_cast<std::uint64_t>(revision))); }

void appendRevision(std::string& out, std::int64_t revision) { appendHeader(out, {0, 0, revision, 0}); }

std::size_t pairsSize(const std::vector<mvcc::KeyValue>& kvs) {
    std::size_t size = 0;
    for (const mvcc::KeyValue& kv : kvs) size += fieldSize(keyValueSize(viewOf(kv)));
    return size;
}

// Without the responses that are nested in it.
std::size_t ownSize(const mvcc::OperationResult& result) {
    if (const auto* range = std::get_if<mvcc::RangeResult>(&result.result)) {
        return revisionSize(range->revision) + pairsSize(range->kvs) + numberSize(range->more ? 1 : 0) +
               numberSize(static_cast<std::uint64_t>(range->count));
    }
    if (const auto* put = std::get_if<mvcc::PutResult>(&result.result))
        return revisionSize(put->revision) + (put->prevKv ? fieldSize(keyValueSize(viewOf(*put->prevKv))) : 0);
    if (const auto* del = std::get_if<mvcc::DeleteResult>(&result.result)) {
        return revisionSize(del->revision) + numberSize(static_cast<std::uint64_t>(del->deleted)) +
               pairsSize(del->prevKvs);
    }
    const auto& nested = std::get<mvcc::NestedResult>(result.result);
    return nested ? revisionSize(0) + numberSize(nested->succeeded ? 1 : 0) : 0;
}

void appendOwn(std::string& out, const mvcc::OperationResult& result) {
    if (const auto* range = std::get_if<mvcc::RangeResult>(&result.result)) {
        appendRevision(out, range->revision);
        for (const mvcc::KeyValue& kv : range->kvs) appendKeyValue(out, 2, viewOf(kv));
        appendNumber(out, 3, range->more ? 1 : 0);
        appendNumber(out, 4, static_cast<std::uint64_t>(range->count));
    } else if (const auto* put = std::get_if<mvcc::PutResult>(&result.result)) {
        appendRevision(out, put->revision);
        if (put->prevKv) appendKeyValue(out, 2, viewOf(*put->prevKv));
    } else if (const auto* del = std::get_if<mvcc::DeleteResult>(&result.result)) {
        appendRevision(out, del->revision);
        appendNumber(out, 2, static_cast<std::uint64_t>(del->deleted));
        for (const mvcc::KeyValue& kv : del->prevKvs) appendKeyValue(out, 3, viewOf(kv));
    } else if (const auto& nested = std::get<mvcc::NestedResult>(result.result)) {
        appendRevision(out, 0);
        appendNumber(out, kSucceeded, nested->succeeded ? 1 : 0);
    }
}

// The first part stands for the whole response.
std::vector<TxnPart> partsOf(const mvcc::TxnResult& txn) {
    struct Place {
        const mvcc::TxnResult* txn;
        std::size_t part;
        std::size_t next = 0;
    };
    std::vector<TxnPart> parts(1);
    parts.reserve(1 + txn.results.size());
    std::vector<Place> open{{&txn, 0}};
    while (!open.empty()) {
        Place& at = open.back();
        if (at.next == at.txn->results.size()) {
            open.pop_back();
            continue;
        }
        const mvcc::OperationResult& result = at.txn->results[at.next++];
        parts.push_back({&result, at.part, ownSize(result)});
        const auto* nested = std::get_if<mvcc::NestedResult>(&result.result);
        if (nested != nullptr && *nested) open.push_back({nested->get(), parts.size() - 1});
    }
    return parts;
}

std::size_t operationSize(const TxnPart& part) { return kindOf(*part.result) == 0 ? 0 : fieldSize(part.size); }

}  // namespace

void appendHeader(std::string& out, const HeaderValues& header) {
    const auto revision = static_cast<std::uint64_t>(header.revision);
    out.push_back(lengthTag(1));
    putVarint(out, numberSize(header.clusterId) + numberSize(header.memberId) + numberSize(revision) +
                       numberSize(header.raftTerm));
    appendNumber(out, 1, header.clusterId);
    appendNumber(out, 2, header.memberId);
    appendNumber(out, 3, revision);
    appendNumber(out, 4, header.raftTerm);
}

void appendKeyValue(std::string& out, int field, const mvcc::KeyValueView& kv) {
    out.push_back(lengthTag(field));
    putVarint(out, keyValueSize(kv));
    appendBytes(out, 1, kv.key);
    appendNumber(out, 2, static_cast<std::uint64_t>(kv.createRevision));
    appendNumber(out, 3, static_cast<std::uint64_t>(kv.modRevision));
    appendNumber(out, 4, static_cast<std::uint64_t>(kv.version));
    appendBytes(out, 5, kv.value);
    appendNumber(out, 6, static_cast<std::uint64_t>(kv.lease));
}

void appendWatchEvent(std::string& out, const mvcc::ChangeEvent& event, bool prevKv) {
    const mvcc::KeyValueView kv =
        event.deleted ? mvcc::KeyValueView{event.kv.key, {}, 0, event.kv.modRevision, 0, 0} : viewOf(event.kv);
    const bool withPrevious = prevKv && event.prevKv != nullptr;
    std::size_t size = fieldSize(keyValueSize(kv)) + (event.deleted ? 2 : 0);
    if (withPrevious) size += fieldSize(keyValueSize(viewOf(*event.prevKv)));
    out.push_back(lengthTag(11));
    putVarint(out, size);
    appendNumber(out, 1, event.deleted ? 1 : 0);
    appendKeyValue(out, 2, kv);
    if (withPrevious) appendKeyValue(out, 3, viewOf(*event.prevKv));
}

std::string encodePutResponse(const HeaderValues& header, const mvcc::PutResult& result) {
    std::string out;
    out.reserve(48);
    appendHeader(out, header);
    if (result.prevKv) appendKeyValue(out, 2, viewOf(*result.prevKv));
    return out;
}

std::string encodeTxnResponse(const HeaderValues& header, const mvcc::TxnResult& result) {
    std::vector<TxnPart> parts = partsOf(result);
    for (std::size_t i = parts.size() - 1; i > 0; --i)
        parts[parts[i].parent].size += fieldSize(operationSize(parts[i]));
    std::string out;
    out.reserve(parts[0].size + 64);
    appendHeader(out, header);
    appendNumber(out, kSucceeded, result.succeeded ? 1 : 0);
    for (std::size_t i = 1; i < parts.size(); ++i) {
        out.push_back(lengthTag(kResponses));
        putVarint(out, operationSize(parts[i]));
        const int kind = kindOf(*parts[i].result);
        if (kind == 0) continue;
        out.push_back(lengthTag(kind));
        putVarint(out, parts[i].size);
        appendOwn(out, *parts[i].result);
    }
    return out;
}

Payload RangeResponseWriter::finish(const HeaderValues& header, bool more, std::int64_t count) {
    appendNumber(m_pairs, 3, more ? 1 : 0);
    appendNumber(m_pairs, 4, static_cast<std::uint64_t>(count));
    const bool copied = m_pairs.size() <= kCopiedBytesMax;
    std::string head;
    head.reserve(64 + (copied ? m_pairs.size() : 0));
    appendHeader(head, header);
    if (!copied) return {std::move(head), std::make_shared<const std::string>(std::move(m_pairs))};
    head.append(m_pairs);
    return head;
}

}  // namespace raftarium::rpc
