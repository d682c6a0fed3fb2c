// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An LMDB file keeps the page size of the system that created it, up to 32 KiB. These tests use such files on a system
// whose own pages may be smaller or larger.
#include "cluster/common/base/coding.h"
#include "cluster/server/storage/backend/lmdb_backend.h"
#include "cluster/server/storage/backend/lmdb_view.h"
#include "tests/runner/test_class.h"

#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <fstream>
#include <sys/mman.h>

using namespace raftarium;
using mvcc::Bucket;

class TestLmdbPageSizes : public QObject {
    Q_OBJECT

    // Writes the two meta pages with which LMDB starts a file. The library cannot be told which page size to use.
    static std::string createEmptyFile(const QTemporaryDir& directory, std::uint64_t pageBytes) {
        constexpr std::uint64_t kMetaPageFlag = 8ULL << 16, kMagicAndVersion = 0x1'BEEFC0DE, kIntegerKeys = 8ULL << 32,
                                kNoPage = ~0ULL;
        std::string path = directory.filePath("db").toStdString();
        std::ofstream file(path, std::ios::binary);
        for (const std::uint64_t id : {0, 1}) {
            std::string page;
            const auto append = [&](std::initializer_list<std::uint64_t> words) {
                for (const std::uint64_t word : words) base::putFixed64Le(page, word);
            };
            append({id, kMetaPageFlag, kMagicAndVersion, 0, 1 << 20});  // ends with the map's address and size
            append({pageBytes | kIntegerKeys, 0, 0, 0, 0, kNoPage});    // the tree of free pages
            append({0, 0, 0, 0, 0, kNoPage});                           // the tree of buckets
            append({1, 0});                                             // the last page and transaction
            page.resize(pageBytes);
            file << page;
        }
        return path;
    }

    // Returns -1 if the file is not mapped. This avoids /proc/self, where qemu-user reports no resident pages.
    static int residentKiB(const std::string& path) {
        std::ifstream mappings("/proc/thread-self/smaps");
        bool found = false;
        for (std::string line; std::getline(mappings, line);) {
            found = found || line.ends_with(path);
            if (found && line.starts_with("Rss:")) return std::stoi(line.substr(4));
        }
        return -1;
    }

private Q_SLOTS:
    void initTestCase_data() {
        QTest::addColumn<int>("pageBytes");
        for (const int kiB : {4, 16, 32}) QTest::addRow("%d KiB", kiB) << kiB * 1024;
    }

    void writesDefragmentsAndReads() {
        QFETCH_GLOBAL(const int, pageBytes);
        const QTemporaryDir directory;
        const std::string path = createEmptyFile(directory, pageBytes);
        const auto valueOf = [](int i) { return std::string(i % 100 == 0 ? 70'000 : 500, static_cast<char>(i)); };
        const auto backend = storage::openLmdbBackend(path, {.mapBytes = 64 << 20, .fsync = false}).value();
        for (int i = 0; i < 500; ++i) backend->put(Bucket::key, std::to_string(i), valueOf(i));
        QVERIFY(backend->commit());
        QVERIFY(backend->defragment());
        QCOMPARE(backend->size().overhead, 10 * pageBytes);

        const auto view = storage::LmdbView::open(path).value();
        for (int i = 0; i < 500; ++i) {
            QVERIFY(backend->get(Bucket::key, std::to_string(i)) == valueOf(i));
            QVERIFY(view->get(Bucket::key, std::to_string(i)) == valueOf(i));
        }
        QVERIFY(view->status() && !view->hasDamagedMetaPage());
    }

    // Each round shifts the mapping by another system page, so most rounds don't align it to the file's pages. The
    // mapping is small because the kernel may align a large one to 2 MiB.
    void releasesPagesWhereverTheFileIsMapped() {
        QFETCH_GLOBAL(const int, pageBytes);
        constexpr std::size_t kMapBytes = 1 << 20;
        for (std::size_t round = 0; round < 8; ++round) {
            const std::size_t spacerBytes = kMapBytes + round * 4096;
            void* const spacer = ::mmap(nullptr, spacerBytes, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
            QVERIFY(spacer != MAP_FAILED);
            const auto unmap = qScopeGuard([&] { ::munmap(spacer, spacerBytes); });

            const QTemporaryDir directory;
            const std::string path = createEmptyFile(directory, pageBytes);
            const auto backend = storage::openLmdbBackend(path, {.mapBytes = kMapBytes, .fsync = false}).value();
            const std::string value(300'000, 'v');
            backend->put(Bucket::key, "large", value);
            backend->put(Bucket::meta, "small", "v");
            QVERIFY(backend->commit());
            QVERIFY(backend->get(Bucket::key, "large") == value);
            QVERIFY(residentKiB(path) > 250);
            backend->releasePages();
            QCOMPARE(residentKiB(path), 0);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestLmdbPageSizes)
#include "test_lmdb_page_sizes.moc"
