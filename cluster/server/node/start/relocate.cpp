// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/start/relocate.h"

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/server/node/start/log_lock.h"
#include "cluster/server/node/start/member_paths.h"
#include "cluster/server/storage/backend/lmdb_backend.h"
#include "cluster/server/storage/bbolt/bbolt_reader.h"
#include "cluster/server/storage/bbolt/bbolt_writer.h"
#include "cluster/server/storage/snapshot/snapshot_files.h"
#include "cluster/server/storage/wal/wal_reader.h"

#include <optional>

namespace raftarium::node {
namespace {

class Relocator {
public:
    Relocator(base::FileSystem& fs, const PeerUrlChanges& changes) : m_fs(fs), m_changes(changes) {}

    base::Status rewriteLog(const std::string& directory) {
        const auto segments = storage::listWalSegments(m_fs, directory);
        if (!segments) return segments.error();
        for (const storage::WalSegment& segment : *segments)
            if (auto done = rewriteSegment(segment, &segment == &segments->back()); !done) return done;
        return m_fs.syncDirectory(directory);
    }

    base::Status rewriteSnapshotFile(const std::string& path) const {
        auto snapshot = storage::readSnapshotFile(m_fs, path);
        // A member ignores a file that it was still writing.
        if (!snapshot) return snapshot.error().code == base::Errc::corruption ? base::Status() : snapshot.error();
        snapshot->data = base::Bytes(rewriteJson(snapshot->data.view()));
        return storage::saveSnapshotFile(m_fs, base::parentDirectory(path), *snapshot);
    }

    base::Status rewriteEtcdDatabase(const std::string& path) const {
        const auto reader = storage::BboltReader::open(m_fs, path);
        if (!reader) return reader.error();
        return replaceFile(path, [&](base::File& file) -> base::Status {
            storage::BboltWriter writer(file);
            for (const std::string& bucket : (*reader)->buckets()) {
                const bool hasMembers = bucket == mvcc::bucketName(mvcc::Bucket::members);
                const auto copy = [&](std::string_view key, std::string_view value) {
                    return hasMembers ? writer.add(key, rewriteJson(value)) : writer.add(key, value);
                };
                if (auto begun = writer.beginBucket(bucket); !begun) return begun;
                if (auto copied = (*reader)->scan(bucket, copy); !copied) return copied;
            }
            const auto finished = writer.finish();
            return finished ? base::Status() : base::Status(finished.error());
        });
    }

    base::Status rewriteOwnDatabase(const std::string& path) const {
        const auto backend = storage::openLmdbBackend(path, {});
        if (!backend) return backend.error();
        std::map<std::string, std::string> members;
        (*backend)->scan(mvcc::Bucket::members, {}, {}, [&](std::string_view key, std::string_view value) {
            members.emplace(key, rewriteJson(value));
            return true;
        });
        for (const auto& [key, value] : members) (*backend)->put(mvcc::Bucket::members, key, value);
        return (*backend)->commit();
    }

private:
    // A URL is a JSON string. In a snapshot file, that JSON is itself inside a string, so its quotes are escaped.
    std::string rewriteJson(std::string_view json) const {
        std::string out;
        while (true) {
            const std::size_t end = json.find_first_of("\"\\");
            const std::string part(json.substr(0, end));
            const auto change = m_changes.find(part);
            out += change == m_changes.end() ? part : change->second;
            if (end == std::string_view::npos) return out;
            out += json[end];
            json.remove_prefix(end + 1);
        }
    }

    // The context of a configuration change is the member as JSON.
    std::string rewriteConfChange(std::string_view change) const {
        std::string out;
        for (base::FieldReader fields(change); fields.next();) {
            if (fields.isBytes())
                base::putBytesField(out, fields.number(), rewriteJson(fields.bytes()));
            else
                out += change.substr(fields.start(), fields.end() - fields.start());
        }
        return out;
    }

    // Each CRC continues the previous one, so every record after the first change is encoded again.
    void copyRecord(const storage::WalFrame& frame) {
        const auto type = static_cast<storage::WalRecordType>(frame.type);
        auto entry = type == storage::WalRecordType::entry ? storage::decodeWalEntry(frame.data) : std::nullopt;
        if (!entry || entry->type == raft::EntryType::normal || entry->data.empty())
            return m_encoder.addRecord(type, frame.data);
        entry->data = base::Bytes(rewriteConfChange(entry->data.view()));
        m_encoder.addEntry(*entry);
    }

    // An incomplete write at the end of the last segment is left out.
    base::Status rewriteSegment(const storage::WalSegment& segment, bool last) {
        const auto source = m_fs.open(segment.path, base::OpenMode::read);
        if (!source) return source.error();
        m_encoder.clearBuffer();
        m_encoder.addCrc();
        const auto end = m_walk.walkSegment(segment, **source, last, [this](const storage::WalFrame& frame) {
            copyRecord(frame);
            return base::Status();
        });
        if (!end) return end.error();
        return replaceFile(segment.path, [this](base::File& file) { return file.writeAt(0, m_encoder.buffer()); });
    }

    template <typename Write>
    base::Status replaceFile(const std::string& path, const Write& write) const {
        const std::string temporary = path + ".tmp";
        const auto file = m_fs.open(temporary, base::OpenMode::createOrTruncate);
        if (!file) return file.error();
        if (auto written = write(**file); !written) return written;
        if (auto synced = (*file)->sync(); !synced) return synced;
        return m_fs.rename(temporary, path);
    }

    base::FileSystem& m_fs;
    const PeerUrlChanges& m_changes;
    storage::WalWalk m_walk;
    storage::WalEncoder m_encoder;
};

}  // namespace

base::Status relocateMember(base::FileSystem& fs, const std::string& dataDir, const PeerUrlChanges& changes) {
    Config config;
    config.dataDir = dataDir;
    const MemberPaths paths = memberPaths(config);
    const auto lock = lockLog(fs, paths.wal);
    if (!lock) return lock.error();
    Relocator relocator(fs, changes);
    const auto names = fs.list(paths.snapshots);
    if (!names) return names.error();
    for (const std::string& name : *names) {
        const std::string path = paths.snapshots + "/" + name;
        base::Status done;
        if (name.ends_with(".snap")) done = relocator.rewriteSnapshotFile(path);
        if (name == "db" || name.ends_with(".snap.db")) done = relocator.rewriteEtcdDatabase(path);
        if (!done) return done;
    }
    if (fs.exists(paths.backend))
        if (auto done = relocator.rewriteOwnDatabase(paths.backend); !done) return done;
    if (auto synced = fs.syncDirectory(paths.snapshots); !synced) return synced;
    return relocator.rewriteLog(paths.wal);
}

}  // namespace raftarium::node
