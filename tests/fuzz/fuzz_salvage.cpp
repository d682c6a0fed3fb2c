// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This target damages a member's database and WAL, examines the member, and builds every option's snapshot, which must
// be sound and have the predicted revision. The first byte chooses the member; then each four bytes describe one edit.
#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/postmortem/postmortem.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/inspect/fake_member.h"

#include <cstdlib>

using namespace raftarium;

namespace {

class SoundMembers {
public:
    SoundMembers() {
        if (::mkdtemp(folder.data()) == nullptr) fuzz::finding("cannot create a temporary folder");
        fixture::FakeLog log(1);
        for (int i = 0; i < 90; ++i) log.put("k" + std::to_string(i % 40), std::string(i == 9 ? 5000 : 90, 'v'));
        for (std::size_t i = 0; i < files.size(); ++i) {
            const fixture::FakeMember member{
                .log = log, .commit = 90, .applied = 80, .receivedSnapshot = i / 2 * 60, .lmdb = i % 2 == 1};
            const std::string directory = member.write(folder + "/" + std::to_string(i));
            for (const std::string& path : {directory + (member.lmdb ? "/member/snap/backend.lmdb" : "/member/snap/db"),
                                            fixture::FakeMember::firstSegment(directory)})
                files[i].emplace_back(path, fixture::readWholeFile(path));
        }
    }
    SoundMembers(const SoundMembers&) = delete;
    SoundMembers& operator=(const SoundMembers&) = delete;
    ~SoundMembers() {
        std::error_code ignored;
        std::filesystem::remove_all(folder, ignored);
    }

    std::string folder = std::filesystem::temp_directory_path() / "salvage-XXXXXX";
    std::array<std::vector<std::pair<std::string, std::string>>, 4> files;
};

void applyEdit(std::string& file, const std::uint8_t* edit) {
    constexpr std::size_t kPage = 4096, kSector = 512;
    if (file.size() < kSector) return;
    const std::size_t offset = (std::size_t{edit[1]} * 256 + edit[2]) % file.size(), page = offset / kPage * kPage;
    const unsigned kind = edit[0] / 2 % 8;
    if (kind == 0) {
        file.replace(offset / kSector * kSector, kSector, kSector, '\0');
    } else if (kind == 1) {  // keeps the page's number
        file.replace(std::min(page + 8, file.size()), kPage - 8,
                     file.substr((edit[3] * kPage + 8) % file.size(), kPage - 8));
    } else if (kind == 2) {
        file.resize(offset);
    } else {
        file[kind < 6 ? page + offset % 128 : offset] = static_cast<char>(edit[3]);
    }
}

}  // namespace

std::vector<std::string> fuzz::seeds() {
    return {std::string("\0\0\x30\0\0", 5), "\1\6\x30\x0a\1", "\2\2\x40\1\3\x0f\4\4\4", "\3\x0e\x3f\xf0\1"};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    constexpr std::size_t kMaxInputBytes = 64;
    static const SoundMembers sound;
    if (size == 0) return 0;
    auto files = sound.files[data[0] % 4];
    for (std::size_t at = 1; at + 4 <= std::min(size, kMaxInputBytes); at += 4)
        applyEdit(files[data[at] % 2].second, data + at);
    for (const auto& [path, content] : files) fixture::writeWholeFile(path, content);

    const std::string directory = sound.folder + "/" + std::to_string(data[0] % 4), snapshot = sound.folder + "/out.db";
    if (const auto store = inspect::OfflineStore::load(directory)) (void)(*store)->range({.key = "k", .rangeEnd = "l"});
    const auto report = inspect::examineCluster({directory});
    if (!report) fuzz::finding("the examination failed: " + report.error().text);
    for (const inspect::RecoveryOption& option : report->options) {
        if (!option.revision) continue;
        std::filesystem::remove(snapshot);
        if (auto written = writeRecoverySnapshot(option, snapshot); !written) fuzz::finding(written.error().text);
        const auto restored = inspect::OfflineStore::load(snapshot, {.database = inspect::DatabaseMode::current});
        if (!restored) fuzz::finding(restored.error().text);
        if ((*restored)->info().revision != option.revision)
            fuzz::finding("the snapshot has another revision than predicted");
    }
    return 0;
}
