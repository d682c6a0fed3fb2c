// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/stream_frames.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/wire/message_codec.h"

#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kNumberBytes = 8;
constexpr std::uint64_t kPartBytesMax = 512 << 20;  // etcd's limit for a message
constexpr char kSign = 0;
constexpr char kFollowing = 1;
constexpr char kWhole = 2;

void addWhole(const raft::Message& message, std::string& out) {
    base::putFixed64Be(out, wire::encodedMessageSize(message));
    wire::encodeMessage(message, out);
}

bool isSign(const raft::Message& message) {
    return message.type == raft::MessageType::heartbeat && message.from == raft::kNone && message.to == raft::kNone;
}

}  // namespace

// --- Writing -------------------------------------------------------------------------------------------------------

void FrameWriter::add(const raft::Message& message, std::uint64_t counter, std::string& out) {
    if (m_kind == StreamKind::appends)
        addAppend(message, out);
    else
        addWhole(message, out);
    if (m_counters) base::putFixed64Be(out, counter);
}

void FrameWriter::addAppend(const raft::Message& append, std::string& out) {
    if (append.index == m_index && append.logTerm == m_term && append.logTerm == append.term) {
        out += kFollowing;
        base::putFixed64Be(out, append.entries.size());
        for (const raft::Entry& entry : append.entries) {
            base::putFixed64Be(out, raft::encodedSize(entry));
            wire::encodeEntry(entry, out);
        }
        base::putFixed64Be(out, append.commit);
        m_index += append.entries.size();
        return;
    }
    out += kWhole;
    addWhole(append, out);
    m_term = append.term;
    m_index = append.entries.empty() ? append.index : append.entries.back().index;
}

void FrameWriter::addSign(std::string& out) const {
    if (m_kind == StreamKind::appends) {
        out += kSign;
        return;
    }
    raft::Message sign;
    sign.type = raft::MessageType::heartbeat;
    addWhole(sign, out);
    if (m_counters) base::putFixed64Be(out, 0);
}

// --- Reading -------------------------------------------------------------------------------------------------------

FrameReader::FrameReader(StreamKind kind, bool counters, std::uint64_t from, std::uint64_t to, Each each)
    : m_kind(kind), m_counters(counters), m_from(from), m_to(to), m_each(std::move(each)) {
    expectFrame();
}

void FrameReader::expectFrame() {
    if (m_kind == StreamKind::appends)
        expect(Part::kind, 1);
    else
        expect(Part::length, kNumberBytes);
}

bool FrameReader::receive(std::string_view bytes) {
    if (!m_fault.empty()) return false;
    const bool joined = !m_kept.empty();
    if (joined) m_kept += bytes;
    std::string_view in = joined ? std::string_view(m_kept) : bytes;
    while (in.size() >= m_needed) {
        const std::string_view part = in.substr(0, m_needed);
        in.remove_prefix(m_needed);
        take(part);
        if (!m_fault.empty()) return false;
    }
    if (joined)
        m_kept.erase(0, m_kept.size() - in.size());
    else
        m_kept = in;
    return true;
}

void FrameReader::take(std::string_view part) {
    switch (m_part) {
        case Part::kind:
            return takeKind(part.front());
        case Part::count:
            m_entriesLeft = base::readFixed64Be(part.data());
            m_message = {};
            m_message.type = raft::MessageType::app;
            m_message.from = m_from;
            m_message.to = m_to;
            m_message.term = m_message.logTerm = m_term;
            m_message.index = m_index;
            return expect(m_entriesLeft == 0 ? Part::commit : Part::entryLength, kNumberBytes);
        case Part::entryLength:
            return expectLong(Part::entry, part);
        case Part::entry:
            return takeEntry(part);
        case Part::commit:
            m_message.commit = base::readFixed64Be(part.data());
            return messageDone();
        case Part::length:
            return expectLong(Part::message, part);
        case Part::message:
            return takeMessage(part);
        case Part::counter:
            return deliver(base::readFixed64Be(part.data()));
    }
}

void FrameReader::takeKind(char kind) {
    if (kind == kSign) return expect(Part::kind, 1);
    if (kind == kFollowing) return expect(Part::count, kNumberBytes);
    if (kind == kWhole) return expect(Part::length, kNumberBytes);
    m_fault = "unknown frame type " + std::to_string(static_cast<unsigned char>(kind));
}

void FrameReader::expectLong(Part part, std::string_view length) {
    const std::uint64_t bytes = base::readFixed64Be(length.data());
    if (bytes > kPartBytesMax) m_fault = "oversized frame of " + std::to_string(bytes) + " bytes";
    expect(part, static_cast<std::size_t>(bytes));
}

void FrameReader::takeEntry(std::string_view bytes) {
    auto entry = wire::decodeEntry(bytes);
    if (!entry) {
        m_fault = entry.error().text;
        return;
    }
    m_message.entries.push_back(std::move(*entry));
    ++m_index;
    expect(--m_entriesLeft == 0 ? Part::commit : Part::entryLength, kNumberBytes);
}

void FrameReader::takeMessage(std::string_view bytes) {
    auto message = wire::decodeMessage(bytes);
    if (!message) {
        m_fault = message.error().text;
        return;
    }
    m_message = std::move(*message);
    if (m_kind == StreamKind::appends) {
        m_term = m_message.term;
        m_index = m_message.entries.empty() ? m_message.index : m_message.entries.back().index;
    }
    messageDone();
}

void FrameReader::messageDone() {
    if (m_counters) return expect(Part::counter, kNumberBytes);
    deliver(0);
}

void FrameReader::deliver(std::uint64_t counter) {
    expectFrame();
    if (!isSign(m_message)) m_each(std::move(m_message), counter);
}

}  // namespace raftarium::rpc
