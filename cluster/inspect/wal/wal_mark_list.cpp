// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_mark_list.h"

#include "cluster/common/base/coding.h"

#include <array>
#include <utility>

namespace raftarium::inspect {

namespace mark_codec {
namespace {

// The first byte of a mark holds the kind in its low three bits, and these flags.
constexpr unsigned kConfChange = 8, kCrcOk = 16, kJumps = 32, kNewTermOrVote = 64;

// Entries and HardStates alternate, so each is predicted from the previous mark of its own kind.
struct Context {
    WalMark previous;
    std::array<WalMark, 8> previousOfKind{};
};

void encode(const WalMark& mark, Context& context, std::string& out) {
    const unsigned kind = static_cast<unsigned>(mark.kind) & 7;
    WalMark& similar = context.previousOfKind[kind];
    const bool jumps = mark.segment != context.previous.segment || mark.offset != context.previous.end();
    const bool changes = mark.term != similar.term || mark.vote != similar.vote;
    out += static_cast<char>(kind | (mark.confChange ? kConfChange : 0) | (mark.crcOk ? kCrcOk : 0) |
                             (jumps ? kJumps : 0) | (changes ? kNewTermOrVote : 0));
    base::putFixed32Le(out, mark.crc);
    base::putVarint(out, mark.bytes);
    base::putVarint(out, mark.index - similar.index);  // wraps around if the index decreases
    if (jumps) {
        base::putVarint(out, mark.segment);
        base::putVarint(out, mark.offset);
    }
    if (changes) {
        base::putVarint(out, mark.term);
        base::putVarint(out, mark.vote);
    }
    context.previous = similar = mark;
}

WalMark decode(std::string_view& in, Context& context) {
    const unsigned flags = static_cast<std::uint8_t>(in.front());
    WalMark& mark = context.previousOfKind[flags & 7];
    mark.kind = static_cast<WalRecordKind>(flags & 7);
    mark.confChange = (flags & kConfChange) != 0;
    mark.crcOk = (flags & kCrcOk) != 0;
    mark.crc = base::readFixed32Le(in.data() + 1);
    in.remove_prefix(5);
    const auto next = [&in] { return base::readVarint(in).value_or(0); };
    mark.bytes = static_cast<std::uint32_t>(next());
    mark.index += next();
    mark.segment = (flags & kJumps) != 0 ? static_cast<std::uint32_t>(next()) : context.previous.segment;
    mark.offset = (flags & kJumps) != 0 ? next() : context.previous.end();
    if ((flags & kNewTermOrVote) != 0) {
        mark.term = next();
        mark.vote = next();
    }
    context.previous = mark;
    return mark;
}

}  // namespace
}  // namespace mark_codec

void WalMarkList::append(const WalMark& mark) {
    m_tail.push_back(mark);
    if (m_tail.size() < kBlockSize) return;
    std::string block;
    mark_codec::Context context;
    for (const WalMark& each : m_tail) mark_codec::encode(each, context, block);
    block.shrink_to_fit();
    m_blocks.push_back(std::move(block));
    m_tail.clear();
}

WalMark WalMarkList::operator[](std::size_t at) const {
    const std::size_t block = at / kBlockSize;
    if (block == m_blocks.size()) return m_tail[at % kBlockSize];
    if (block != m_cachedBlock) {
        m_cache.clear();
        mark_codec::Context context;
        for (std::string_view in = m_blocks[block]; !in.empty();) m_cache.push_back(mark_codec::decode(in, context));
        m_cachedBlock = block;
    }
    return m_cache[at % kBlockSize];
}

WalPosition WalMarkList::positionAt(std::size_t at) const {
    if (at == 0) return positionOf((*this)[0], nullptr);
    const WalMark before = (*this)[at - 1];
    return positionOf((*this)[at], &before);
}

std::size_t WalMarkList::countBefore(std::uint64_t segment, std::uint64_t offset) const {
    std::size_t low = 0, high = size();
    while (low < high) {
        const std::size_t middle = low + (high - low) / 2;
        const WalMark mark = (*this)[middle];
        if (mark.segment < segment || (mark.segment == segment && mark.offset < offset))
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

}  // namespace raftarium::inspect
