// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// etcd's database has the page size of the system that created it: 16 KiB on Apple silicon, and 64 KiB on some arm64
// servers. These tests read such files, intact and damaged.
#include "cluster/common/archive/file_kind.h"
#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/server/storage/bbolt/bbolt_page.h"
#include "cluster/server/storage/bbolt/bbolt_writer.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using namespace raftarium::fixture;
using namespace raftarium::inspect;

class TestBboltPageSizes : public QObject {
    Q_OBJECT
    static constexpr int kKeys = 200;
    std::unique_ptr<QTemporaryDir> m_directory;

    std::string path(const char* name = "db") const { return m_directory->filePath(name).toStdString(); }

    // Moves each page to the offset that its ID has with larger pages.
    static std::string withLargerPages(std::string_view original, std::uint32_t pageBytes) {
        constexpr std::size_t kOriginalPageBytes = storage::BboltWriter::kPageBytes;
        std::string file;
        for (std::size_t id = 0; id < original.size() / kOriginalPageBytes;) {
            const std::string_view page = original.substr(id * kOriginalPageBytes);
            const std::size_t pages = 1 + base::readFixed32Le(page.data() + 12);
            if (id < 2) {
                std::string meta(page.substr(storage::bbolt::kPageHeaderBytes, 8));
                base::putFixed32Le(meta, pageBytes);
                meta += page.substr(storage::bbolt::kPageHeaderBytes + 12, 44);
                base::putFixed64Le(meta, storage::bbolt::checksum(meta));
                file.append(page.substr(0, storage::bbolt::kPageHeaderBytes)).append(meta);
            } else {
                const storage::bbolt::Page elements(page);
                const std::string_view lastValue = elements.at(elements.count() - 1).value;
                const std::size_t usedBytes = lastValue.data() + lastValue.size() - page.data();
                file += page.substr(0, 12);
                base::putFixed32Le(file, static_cast<std::uint32_t>((usedBytes - 1) / pageBytes));  // overflow pages
                file += page.substr(storage::bbolt::kPageHeaderBytes, usedBytes - storage::bbolt::kPageHeaderBytes);
            }
            id += pages;
            file.resize(id * pageBytes);
        }
        return file;
    }

    void writeDatabase(int lostMetaPages) const {
        QFETCH_GLOBAL(const int, pageBytes);
        FakeLog log(1);
        for (int i = 0; i < kKeys; ++i) log.put("k" + std::to_string(i), std::string(i % 50 == 0 ? 9000 : 100, 'v'));
        FakeMember{.log = log}.writeDatabase(path("original"), log.entries.size());
        std::string file = withLargerPages(readWholeFile(path("original")), pageBytes);
        std::fill_n(file.begin(), lostMetaPages * pageBytes, '\0');
        writeWholeFile(path(), file);
    }

    void verifyAllKeysAreRead(DatabaseMode mode) const {
        const auto store = OfflineStore::load(path(), {.database = mode});
        QVERIFY2(store, store ? "" : store.error().text.c_str());
        QCOMPARE((*store)->count({.key = "k", .rangeEnd = "l"}).value(), kKeys);
    }

private Q_SLOTS:
    void initTestCase_data() {
        QTest::addColumn<int>("pageBytes");
        for (const int kiB : {4, 16, 64}) QTest::addRow("%d KiB", kiB) << kiB * 1024;
    }
    void init() { m_directory = std::make_unique<QTemporaryDir>(); }

    void readsAnIntactFile() {
        writeDatabase(0);
        verifyAllKeysAreRead(DatabaseMode::current);
    }

    void recognizesAFileByItsSecondMetaPage() {
        writeDatabase(1);
        QVERIFY(archive::detectFile(path()).isDatabase());
        verifyAllKeysAreRead(DatabaseMode::automatic);
    }

    void salvagesAFileWithoutMetaPages() {
        writeDatabase(2);
        verifyAllKeysAreRead(DatabaseMode::readable);
    }
};

RAFTARIUM_TEST_CLASS(TestBboltPageSizes)
#include "test_bbolt_page_sizes.moc"
