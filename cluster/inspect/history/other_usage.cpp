// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/other_usage.h"

#include "cluster/inspect/outcomes/replayed_store.h"

#include <filesystem>

namespace raftarium::inspect {

OtherUsage measureOtherUsage(const OfflineStore& store) {
    using enum mvcc::Bucket;
    constexpr std::uint64_t kRowHeaderBytes = 16;
    const OfflineInfo info = store.info();
    OtherUsage usage;
    usage.leases = info.leases;
    (void)store.withStore([&](ReplayedStore& replayed) {
        for (const auto& [bucket, total] : {std::pair(lease, &usage.leaseBytes),
                                            {authUsers, &usage.userBytes},
                                            {authRoles, &usage.userBytes},
                                            {members, &usage.memberBytes},
                                            {membersRemoved, &usage.memberBytes},
                                            {alarm, &usage.memberBytes}})
            replayed.backend().scan(bucket, {}, {}, [sum = total](std::string_view name, std::string_view row) {
                *sum += kRowHeaderBytes + name.size() + row.size();
                return true;
            });
    });
    if (info.walDirectory.empty()) return usage;

    namespace fs = std::filesystem;
    const fs::path member = fs::path(info.walDirectory).parent_path();
    const fs::path directory = member.filename() == "member" ? member.parent_path() : member;
    std::error_code error, ignored;
    std::uint64_t largest = 0;
    for (fs::recursive_directory_iterator it(directory, fs::directory_options::skip_permission_denied, error), end;
         !error && it != end; it.increment(error)) {
        if (!it->is_regular_file(ignored) || it->path() == info.databasePath) continue;
        const std::uint64_t bytes = it->file_size(ignored);
        if (ignored) continue;
        // etcd keeps the next segment ready as a .tmp file.
        const fs::path extension = it->path().extension();
        if (it->path().parent_path() == info.walDirectory && (extension == ".wal" || extension == ".tmp")) {
            usage.walBytes += bytes;
        } else if (extension == ".snap") {
            usage.snapBytes += bytes;
        } else {
            usage.otherFileBytes += bytes;
            if (bytes > largest) usage.largestOtherFile = it->path().lexically_relative(directory);
            largest = std::max(largest, bytes);
        }
    }
    return usage;
}

}  // namespace raftarium::inspect
