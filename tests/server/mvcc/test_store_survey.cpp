// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What fills the store, and one key as it is kept: compared with a count over all rows.
#include "cluster/server/mvcc/index/row_key.h"
#include "cluster/server/mvcc/key_rows.h"
#include "cluster/server/mvcc/store_survey.h"
#include "tests/runner/test_class.h"
#include "tests/server/mvcc/store_fixture.h"

#include <QtTest>

#include <map>
#include <set>

using namespace raftarium;
using namespace raftarium::mvcc;
using namespace raftarium::mvcc::test;

namespace {

StoreSurvey surveyOf(const Store& store, const SurveyOptions& options, int* steps = nullptr) {
    StoreSurvey survey(options);
    int count = 1;
    while (store.survey(survey)) ++count;
    if (steps != nullptr) *steps = count;
    return survey;
}

std::string textOf(const std::vector<StoragePart>& parts) {
    std::string out;
    for (const StoragePart& part : parts)
        out += part.prefix + ":" + std::to_string(part.keys) + "+" + std::to_string(part.oldVersions) + " ";
    return out;
}

std::uint64_t rowBytesOf(StoreFixture& f) {
    std::uint64_t bytes = 0;
    f.backend.readView()->scan(Bucket::key, {}, {}, [&](std::string_view key, std::string_view value) {
        bytes += key.size() + value.size();
        return true;
    });
    return bytes;
}

}  // namespace

class TestStoreSurvey : public QObject {
    Q_OBJECT

private slots:
    void partsAddUpToAllRows() {
        StoreFixture f;
        for (int i = 0; i < 40; ++i) {
            f.put("load/" + std::to_string(i % 4), std::string(static_cast<std::size_t>(300 + i), 'x'));
            f.put("course/" + std::to_string(i), "v");
        }
        f.put("single", "1");
        f.del("course/7");
        const StoreSurvey survey = surveyOf(*f.store, {});
        QVERIFY(survey.complete());
        QCOMPARE(survey.examined(), 45U);
        const auto parts = survey.parts();
        QCOMPARE(textOf(parts), std::string("load/:4+36 course/:39+2 :1+0 "));
        std::uint64_t bytes = 0;
        for (const StoragePart& part : parts) bytes += part.bytes();
        QCOMPARE(bytes, rowBytesOf(f));
        f.compact(f.store->revision());
        QCOMPARE(textOf(surveyOf(*f.store, {}).parts()), std::string("load/:4+0 course/:39+1 :1+0 "));
    }

    void partsBeginBehindWhatAllShare() {
        StoreFixture f;
        f.put("/registry/pods/a", "1");
        f.put("/registry/pods/b", "1");
        f.put("/registry/events/a", "12345");
        QCOMPARE(textOf(surveyOf(*f.store, {}).parts()), std::string("/registry/pods/:2+0 /registry/events/:1+0 "));
        QCOMPARE(textOf(surveyOf(*f.store, {.separator = ""}).parts()), std::string(":3+0 "));
        f.put("/other/a", "");
        QCOMPARE(textOf(surveyOf(*f.store, {}).parts()), std::string("/registry/:3+0 /other/:1+0 "));
        StoreFixture flat;
        flat.put("app/a", "1");
        flat.put("app/b", "1");
        QCOMPARE(textOf(surveyOf(*flat.store, {}).parts()), std::string("app/:2+0 "));
        QVERIFY(surveyOf(*StoreFixture().store, {}).parts().empty());
    }

    void theLargestPartsStay() {
        StoreFixture f;
        for (int i = 0; i < 300; ++i)
            f.put(std::to_string(1000 + i * 7 % 300) + "/k",
                  std::string(static_cast<std::size_t>(i * 7 % 300 + 1), 'x'));
        const auto parts = surveyOf(*f.store, {.partsMax = 3}).parts();
        QCOMPARE(textOf(parts), std::string(":297+0 1299/:1+0 1298/:1+0 1297/:1+0 "));
    }

    // A few large values among many deleted keys are what a sample would miss.
    void countsEveryRow() {
        StoreFixture f;
        for (int i = 0; i < 5000; ++i) f.put("import/" + std::to_string(i), "v");
        for (int i = 0; i < 5000; ++i) f.del("import/" + std::to_string(i));
        f.put("course/room", "1");
        f.put("course/students", "2");
        for (int i = 0; i < 1000; ++i) f.put("large/value", std::string(i == 501 ? 1'000'000 : 1, 'x'));
        const auto parts = surveyOf(*f.store, {}).parts();
        QCOMPARE(textOf(parts), std::string("large/:1+999 import/:0+10000 course/:2+0 "));
        QCOMPARE(parts[0].bytes() + parts[1].bytes() + parts[2].bytes(), rowBytesOf(f));
    }

    void oneKeyWithManyVersionsTakesManySteps() {
        StoreFixture f;
        for (int i = 0; i < 3000; ++i) f.put("k/a", "v");
        int steps = 0;
        QCOMPARE(textOf(surveyOf(*f.store, {}, &steps).parts()), std::string("k/:1+2999 "));
        QVERIFY2(steps >= 3000 / 200, QByteArray::number(steps));
    }

    void writesAfterItsRevisionAreNotCounted() {
        StoreFixture f;
        for (int i = 0; i < 2000; ++i) f.put("k/" + std::to_string(1000 + i % 500), "v");
        const std::uint64_t bytes = rowBytesOf(f);
        StoreSurvey survey({.revision = f.store->revision()});
        for (int step = 0; f.store->survey(survey); ++step) {
            f.del("k/" + std::to_string(1499 - step));
            f.put("k/" + std::to_string(1300 + step), "a longer value");
            f.put("z/" + std::to_string(step), "v");
        }
        QCOMPARE(textOf(survey.parts()), std::string("k/:500+1500 "));
        QCOMPARE(survey.parts()[0].bytes(), bytes);
    }

    // A step reads a bounded number of rows, however many versions the keys have.
    void stepsAreShortWhereKeysHaveManyVersions() {
        StoreFixture f;
        for (int i = 0; i < 200 * 20; ++i) f.put("k/" + std::to_string(i % 200), "v");
        int steps = 0;
        const StoreSurvey survey = surveyOf(*f.store, {}, &steps);
        QCOMPARE(textOf(survey.parts()), std::string("k/:200+3800 "));
        QVERIFY2(steps >= 200 * 17 / 550, QByteArray::number(steps));
    }

    // Keys come and go between two steps.
    void writesBetweenSteps() {
        StoreFixture f;
        for (int i = 0; i < 2000; ++i) f.put("k/" + std::to_string(10'000 + i), "v");
        StoreSurvey survey({});
        int step = 0;
        while (f.store->survey(survey)) {
            f.del("k/" + std::to_string(10'000 + step * 300));
            f.put("k/" + std::to_string(20'000 + step), "v");
            if (++step == 3) f.compact(f.store->revision());
        }
        QVERIFY(survey.complete());
        QVERIFY(survey.examined() > 1900 && survey.examined() < 2100);
    }

    void generationsAndRows() {
        StoreFixture f;
        f.put("k", "1");                     // 2
        f.put("k", std::string(1000, 'x'));  // 3
        f.del("k");                          // 4
        f.put("other", "1");                 // 5
        f.put("k", "3");                     // 6
        KeyRows found = f.store->keyRows("k", 100);
        QCOMPARE(found.generations.size(), 2U);
        QVERIFY(found.generations[0].created == (Revision{2, 0}) && found.generations[0].deleted);
        QCOMPARE(found.generations[0].version, 2);
        QVERIFY(found.generations[1].created == (Revision{6, 0}) && !found.generations[1].deleted);
        QCOMPARE(found.rows.size(), 4U);
        QCOMPARE(found.rows[0].key, encodeRevision({2, 0}));
        QCOMPARE(found.rows[2].key, encodeRevision({4, 0}, true));
        QCOMPARE(found.rows[1].value.size(), kRowPreviewBytes);
        QVERIFY(found.rows[1].valueSize > 1000);
        QCOMPARE(f.store->keyRows("k", 1).rows.size(), 1U);
        QCOMPARE(f.store->keyRows("k", 1).generations.size(), 1U);
        QVERIFY(f.store->keyRows("none", 100).rows.empty());

        f.compact(3);  // the beginning of the first generation is gone
        found = f.store->keyRows("k", 100);
        QVERIFY(found.generations[0].created == (Revision{2, 0}));
        QCOMPARE(found.generations[0].version, 2);
        QCOMPARE(found.rows.size(), 3U);
        f.compact(4);  // only its deletion is left
        found = f.store->keyRows("k", 100);
        QVERIFY(found.generations[0].created == Revision{} && found.generations[0].deleted);
        QCOMPARE(found.rows.size(), 2U);

        f.get<PutResult>(PutOp{.key = "k", .value = "4", .keepVersions = 2});
        QCOMPARE(f.store->keyRows("k", 100).keepVersions, 2);
    }
};

RAFTARIUM_TEST_CLASS(TestStoreSurvey)
#include "test_store_survey.moc"
