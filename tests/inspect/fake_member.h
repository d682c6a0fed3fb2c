// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers write the data directory that a member would leave behind, without running a node.
#pragma once

#include "cluster/common/base/coding.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/server/raft/conf/conf_change_codec.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_database.h"
#include "cluster/server/storage/wal/wal_format.h"
#include "cluster/server/wire/members/membership_json.h"
#include "cluster/server/wire/requests.h"

#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

namespace raftarium::fixture {

// Builds a Raft log. Member N has the ID N and the name "mN".
struct FakeLog {
    explicit FakeLog(std::uint64_t voters = 3) {
        for (std::uint64_t id = 1; id <= voters; ++id) change(raft::ConfChangeType::addNode, id);
        elect(2);
    }
    raft::Index add(std::string data, raft::EntryType type = raft::EntryType::normal) {
        entries.push_back({term, entries.size() + 1, type, base::Bytes(std::move(data))});
        return entries.size();
    }
    raft::Index elect(raft::Term newTerm) { return term = newTerm, add({}); }
    raft::Index change(raft::ConfChangeType type, std::uint64_t id) {
        const wire::Member member{id,
                                  "m" + std::to_string(id),
                                  {"http://127.0.0.1:" + std::to_string(id)},
                                  {},
                                  type == raft::ConfChangeType::addLearnerNode};
        const base::Bytes context(wire::confChangeContextToJson({member, false}, true));
        return add(std::string(raft::encodeConfChange({0, type, id, context}).view()), raft::EntryType::confChange);
    }
    raft::Index request(wire::RequestField field, const google::protobuf::MessageLite& message,
                        const auth::Caller& caller = {}) {
        return add(wire::wrapRequest(field, message, entries.size() + 1, caller));
    }
    raft::Index put(const std::string& key, const std::string& value, std::int64_t lease = 0,
                    const auth::Caller& caller = {}) {
        etcdserverpb::PutRequest put;
        put.set_key(key);
        put.set_value(value);
        put.set_lease(lease);
        return request(wire::RequestField::put, put, caller);
    }
    raft::Index puts(int count) {
        for (int i = 0; i < count; ++i) put("k" + std::to_string(entries.size() + 1), "v");
        return entries.size();
    }
    FakeLog upTo(raft::Index index) const {
        FakeLog prefix = *this;
        prefix.entries.resize(index);
        prefix.term = prefix.entries.back().term;
        return prefix;
    }

    std::vector<raft::Entry> entries;
    raft::Term term = 1;
};

inline std::string readWholeFile(const std::string& path) {
    std::ostringstream content;
    content << std::ifstream(path, std::ios::binary).rdbuf();
    return content.str();
}

inline void writeWholeFile(const std::string& path, const std::string& content) {
    std::ofstream(path, std::ios::binary | std::ios::trunc) << content;
}

// Returns every path below the directory with its content, to detect any change.
inline std::map<std::string, std::string> directoryContent(const std::string& directory) {
    std::map<std::string, std::string> content;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(directory))
        content[entry.path()] = entry.is_regular_file() ? readWholeFile(entry.path()) : "";
    return content;
}

struct FakeMember {
    std::uint64_t id = 1;
    FakeLog log{};
    raft::Index commit = 0, applied = 0;
    std::map<raft::Term, raft::NodeId> votes{};
    std::vector<raft::Entry> overwritten{};  // written after the entry before them, and then replaced by `log`
    raft::Index receivedSnapshot = 0;        // the WAL has a snapshot record instead of the entries up to here
    std::size_t entriesPerSegment = 1'000'000;
    std::uint64_t clusterId = 0xc1;
    bool lmdb = false;
    raft::Index beforeSnapshot = 0;  // the WAL has the entries up to here before its received snapshot

    static std::string firstSegment(const std::string& directory) {
        return directory + "/member/wal/" + storage::walSegmentName({0, 0});
    }

    // Returns the directory.
    std::string write(const std::string& directory) const {
        std::filesystem::create_directories(directory + "/member/wal");
        std::filesystem::create_directories(directory + "/member/snap");
        writeWal(directory + "/member/wal/");
        const std::string database = directory + "/member/snap/db", ours = directory + "/member/snap/backend.lmdb";
        writeDatabase(database, applied);
        if (!lmdb) return directory;
        RAFTARIUM_CHECK(storage::importDatabase(storage::posixFileSystem(), database, ours, {.fsync = false}).ok());
        std::filesystem::remove(database);
        std::filesystem::remove(ours + "-lock");
        return directory;
    }

    void writeDatabase(const std::string& path, raft::Index index) const {
        inspect::ReplayedStore store(nullptr);
        RAFTARIUM_CHECK(store.open().ok());
        for (raft::Index i = 0; i < index; ++i) RAFTARIUM_CHECK(store.apply(log.entries[i]).ok());
        RAFTARIUM_CHECK(
            storage::writeSnapshotDatabase(*store.backend().readView(), storage::posixFileSystem(), path).ok());
    }

    void writeWal(const std::string& prefix) const {
        storage::WalEncoder wal;
        storage::WalSegmentName name;
        wal.addCrc();
        wal.addMetadata({id, clusterId});
        wal.addSnapshotMark({});
        for (raft::Index i = 0; i < beforeSnapshot; ++i) wal.addEntry(log.entries[i]);
        if (receivedSnapshot != 0) wal.addSnapshotMark({receivedSnapshot, log.entries[receivedSnapshot - 1].term, {}});
        for (const auto& [term, vote] : votes) wal.addState({term, vote, 0});
        for (const raft::Entry& entry : log.entries) {
            if (entry.index <= receivedSnapshot) continue;
            if (!overwritten.empty() && entry.index == overwritten.front().index) {
                for (const raft::Entry& old : overwritten) wal.addEntry(old);
            }
            wal.addEntry(entry);
            if (entry.index % entriesPerSegment != 0) continue;
            writeWholeFile(prefix + storage::walSegmentName(name), wal.buffer());
            name = {name.sequence + 1, entry.index + 1};
            wal.clearBuffer();
            wal.addCrc();
            wal.addMetadata({id, clusterId});
        }
        wal.addState({log.term, votes.contains(log.term) ? votes.at(log.term) : 0, commit});
        writeWholeFile(prefix + storage::walSegmentName(name), wal.buffer());
    }
};

// Changes the first occurrence of `text` in a file.
inline void corruptText(const std::string& path, const std::string& text) {
    std::string content = readWholeFile(path);
    content.at(content.find(text)) ^= 1;
    writeWholeFile(path, content);
}

// Appends the beginning of a record, as a crash during a write leaves it.
inline void appendTornRecord(const std::string& segment) {
    std::string torn;
    base::putFixed64Le(torn, 2048);
    writeWholeFile(segment, readWholeFile(segment) + torn + "\x08\x02\x10\x01");
}

// Locks the WAL as a running member does, until the result is destroyed.
inline std::unique_ptr<base::File> lockWal(const std::string& directory) {
    auto file = storage::posixFileSystem().open(FakeMember::firstSegment(directory), base::OpenMode::readWrite);
    RAFTARIUM_CHECK((*file)->tryLock().ok());
    return std::move(*file);
}

}  // namespace raftarium::fixture
