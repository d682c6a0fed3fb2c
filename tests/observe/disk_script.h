// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DiskScript produces the events that nodes send about their logs and disks, with real WAL bytes, one step at a time.
#pragma once

#include "cluster/common/base/coding.h"
#include "cluster/common/base/protobuf_fields.h"
#include "cluster/observe/full_state_of.h"
#include "cluster/observe/storage/disk_verdict.h"

#include <map>

namespace raftarium::test {

class DiskScript {
public:
    static constexpr std::uint64_t kTerm = 2;

    // Node 1 leads, and every log starts after a snapshot at `index`.
    explicit DiskScript(std::uint64_t nodes = 1, std::uint64_t index = 10) {
        for (observe::NodeId id = 1; id <= nodes; ++id) {
            observe::FullState full;
            full.name = "n" + std::to_string(id);
            full.incarnation = full.leader = 1;
            full.role = id == 1 ? observe::Role::leader : observe::Role::follower;
            full.term = kTerm;
            full.firstIndex = index + 1;
            full.lastIndex = full.durableIndex = full.commitIndex = full.appliedIndex = index;
            full.wal.emplace().written.lastIndex = index;
            full.backend = observe::BackendSaved{index, 1, 0, 0, 0};
            send(id, observe::Shared<observe::FullState>(full));
            m_wals[id].unwritten.push_back(encode(id, observe::WalRecordType::snapshot, index, {index, kTerm}));
            write(id);
            sync(id);
        }
    }

    const observe::NodeState& node(observe::NodeId id = 1) const { return m_state.nodes.at(id); }
    const std::vector<observe::Event>& events() const { return m_events; }
    observe::TimeNs now() const { return m_nowNs; }
    void wait(observe::TimeNs milliseconds) { m_nowNs += milliseconds * 1'000'000; }
    void send(observe::NodeId id, observe::EventKind kind) {
        m_events.push_back({m_nowNs += 1000, id, m_events.size() + 1, std::move(kind)});
        observe::reduce(m_state, m_events.back());
    }

    void append(observe::NodeId id, const std::string& key, const std::string& value, std::uint64_t term = kTerm) {
        const std::uint64_t index = node(id).log.lastIndex + 1;
        const observe::Operation put({.kind = observe::OperationKind::put,
                                      .valueSize = static_cast<std::uint32_t>(value.size()),
                                      .key = observe::keyPreview(key),
                                      .value = observe::valuePreview(value)});
        send(id, observe::LogAppended{{{index, term, 0, put, 0, index}}, index, index, term});
        const std::string request =
            bytesField(4, bytesField(1, key) + bytesField(2, value)) + bytesField(100, "\x08\x47");
        m_wals[id].unwritten.push_back(
            encode(id, observe::WalRecordType::entry, index, {0, term, index}, bytesField(4, request)));
        m_wals[id].unwritten.back().term = term;
        m_wals[id].lastIndex = index;
    }
    void write(observe::NodeId id) {
        Wal& wal = m_wals[id];
        wal.written = wal.end;
        wal.writtenIndex = std::max(wal.lastIndex, node(id).log.durableIndex);
        send(id, observe::WalWritten{std::exchange(wal.unwritten, {}), 0, wal.writtenIndex, 0, wal.end});
    }
    void sync(observe::NodeId id) {
        send(id, observe::WalSynced{m_wals[id].writtenIndex, 0, 0, 1, 1'800'000, 0, m_wals[id].written});
    }
    // As on a real node, the HardState waits for the next write.
    void commit(observe::NodeId id, std::uint64_t index) {
        send(id, observe::CommitAdvanced{index, kTerm});
        m_wals[id].unwritten.push_back(encode(id, observe::WalRecordType::hardState, index, {kTerm, 1, index}));
        m_wals[id].unwritten.back().vote = 1;
        for (std::uint64_t next = node(id).log.appliedIndex + 1; next <= index; ++next) {
            const observe::SharedOperation put = node(id).log.find(next)->operation;
            const std::int64_t revision = node(id).revision + 2;
            send(id, observe::KeyChanged{revision, 0, false, base::Bytes::copyOf(put->key),
                                         base::Bytes::copyOf(put->value), put->valueSize, 1, 1, 0, next});
            send(id, observe::Applied{next, next, revision});
        }
    }
    void save(observe::NodeId id) {
        send(id, observe::BackendSaved{node(id).log.appliedIndex, node(id).revision, 0, 0, 0});
    }
    void put(observe::NodeId id, const std::string& key, const std::string& value) {
        append(id, key, value);
        write(id);
        sync(id);
        commit(id, node(id).log.lastIndex);
    }
    void kill(observe::NodeId id) { send(id, observe::ProcessChanged{observe::ProcessState::stopped, {}, 0, 9, {}}); }
    void restart(observe::NodeId id, const observe::WalReplay& replay) {
        observe::FullState full = observe::fullStateOf(node(id));
        ++full.incarnation;
        full.lastIndex = full.durableIndex = m_wals[id].lastIndex = replay.lastIndex;
        full.commitIndex = full.appliedIndex = replay.commitIndex;
        std::erase_if(full.tail, [&](const observe::LogEntry& entry) { return entry.index > replay.lastIndex; });
        full.wal->replay = replay;
        full.wal->syncedOffset = m_wals[id].end = m_wals[id].written;
        m_wals[id].unwritten.clear();
        send(id, observe::Shared<observe::FullState>(full));
    }

    // Entry 11 is in the backend, 12 and 13 are committed, 14 is durable, 15 is written, and 16 is only in memory.
    void fillEveryPlace(observe::NodeId id = 1) {
        put(id, "x", "4");
        save(id);
        append(id, "x", "5");
        put(id, "y", "6");
        append(id, "x", "7");
        write(id);
        sync(id);
        append(id, "y", "8");
        write(id);
        append(id, "z", "9");
    }

private:
    struct Wal {
        std::vector<observe::WalRecord> unwritten;
        std::uint64_t end = 0, written = 0, lastIndex = 0, writtenIndex = 0;
        std::uint32_t crc = 0;
    };

    static std::string bytesField(std::uint32_t number, const std::string& bytes) {
        std::string out;
        base::putVarint(out, std::uint64_t{number} * 8 + 2);
        base::putVarint(out, bytes.size());
        return out + bytes;
    }
    observe::WalRecord encode(observe::NodeId id, observe::WalRecordType type, std::uint64_t index,
                              std::initializer_list<std::uint64_t> numbers, const std::string& rest = {}) {
        Wal& wal = m_wals[id];
        std::string data, record;
        std::uint32_t field = 0;
        for (const std::uint64_t number : numbers) base::putVarintField(data, ++field, number);
        data += rest;
        base::putVarintField(record, 1, static_cast<std::uint64_t>(type));
        base::putVarintField(record, 2, wal.crc = base::crc32c(wal.crc, data));
        record += bytesField(3, data);
        const std::size_t padding = (8 - record.size() % 8) % 8;
        std::string frame(8, '\0');
        for (std::size_t i = 0; i < 4; ++i) frame[i] = static_cast<char>(record.size() >> (8 * i));
        frame[7] = static_cast<char>(padding == 0 ? 0 : 0x80 + padding);
        frame += record + std::string(padding, '\0');
        return {type,
                0,
                std::exchange(wal.end, wal.end + frame.size()),
                static_cast<std::uint32_t>(frame.size()),
                index,
                kTerm,
                0,
                base::Bytes::copyOf(frame.substr(0, observe::kWalHeadBytes))};
    }

    observe::ClusterState m_state;
    std::vector<observe::Event> m_events;
    std::map<observe::NodeId, Wal> m_wals;
    observe::TimeNs m_nowNs = 1'000'000'000;
};

}  // namespace raftarium::test
