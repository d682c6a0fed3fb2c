// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is remembered comes back; what is not a value of a setting counts as not remembered.
#include "gui/session/models/settings.h"
#include "gui/teaching/lessons/lesson_progress.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <limits>

using raftarium::gui::Settings;

class TestSettings : public QObject {
    Q_OBJECT

private slots:
    void comesBack();
    void thoseOfAnEarlierVersionComeBack();
    void badValuesFallBack_data();
    void badValuesFallBack();
    void badValuesAreNotTaken();
    void nothingIsRememberedWithoutAStore();

private:
    std::unique_ptr<QSettings> store() const {
        return std::make_unique<QSettings>(m_folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    }
    QTemporaryDir m_folder;
};

void TestSettings::comesBack() {
    {
        Settings settings(store());
        QCOMPARE(settings.cluster(), QStringLiteral("demo"));
        settings.setLook(Settings::Projector);
        settings.setScale(1.21);
        settings.setReducedMotion(true);
        settings.setLanguage(QStringLiteral("zh_CN"));
        settings.setCluster(QStringLiteral("lecture"));
        settings.setPanes({QStringLiteral("feed"), QStringLiteral("sofa"), QStringLiteral("controls")});
        settings.setNotes(QStringLiteral("Ask Li about quorums.\n") + QString(Settings::kNotesMost, QLatin1Char('x')));
    }
    Settings settings(store());
    QCOMPARE(settings.look(), Settings::Projector);
    QCOMPARE(settings.scale(), 1.21);
    QCOMPARE(settings.reducedMotion(), true);
    QCOMPARE(settings.language(), QStringLiteral("zh_CN"));
    QCOMPARE(settings.cluster(), QStringLiteral("lecture"));
    QCOMPARE(settings.panes(), (QStringList{QStringLiteral("controls"), QStringLiteral("feed")}));
    QVERIFY(settings.notes().startsWith(QLatin1String("Ask Li about quorums.\nx")));
    QCOMPARE(settings.notes().size(), Settings::kNotesMost);
    settings.setLook(Settings::Night);
    settings.setReducedMotion(false);
    settings.setLanguage({});
    const Settings again(store());
    QCOMPARE(again.look(), Settings::Night);
    QCOMPARE(again.reducedMotion(), false);
    QCOMPARE(again.language(), QString());
}

// The file was written by the classes of commit c8712e6.
void TestSettings::thoseOfAnEarlierVersionComeBack() {
    const QString file = m_folder.filePath(QStringLiteral("earlier.ini"));
    QVERIFY(QFile::copy(raftarium::test::sourcePath("tests/gui/made_by_c8712e6.ini"), file));
    const Settings settings(std::make_unique<QSettings>(file, QSettings::IniFormat));
    QCOMPARE(settings.look(), Settings::Projector);
    QCOMPARE(settings.scale(), 1.21);
    QVERIFY(settings.reducedMotion());
    QCOMPARE(settings.language(), "zh_CN");
    QCOMPARE(settings.cluster(), "lecture");
    QCOMPARE(settings.panes(), (QStringList{"controls", "feed"}));
    QCOMPARE(settings.tabs(), (QStringList{"keys", "wal"}));
    QCOMPARE(settings.typed(), (QStringList{"put a \"b, c\"", "get a"}));
    QCOMPARE(settings.notes(), "多数派\nC:\\new");
    const raftarium::gui::LessonProgress progress(std::make_unique<QSettings>(file, QSettings::IniFormat));
    QVERIFY(progress.offered());
    const auto place = progress.of("split-vote");
    QVERIFY(place.done);
    QCOMPARE(place.step, 3);
    QCOMPARE(place.marks.size(), 1U);
    QCOMPARE(place.marks[0].chosen, std::optional<std::size_t>(1));
    QCOMPARE(place.marks[0].after, (std::vector{4, 36}));
}

void TestSettings::badValuesFallBack_data() {
    QTest::addColumn<QString>("key");
    QTest::addColumn<QVariant>("value");
    QTest::newRow("no theme") << "theme" << QVariant("pink");
    QTest::newRow("theme is a number") << "theme" << QVariant(1);
    QTest::newRow("scale is a word") << "scale" << QVariant("large");
    QTest::newRow("scale too small") << "scale" << QVariant(0.1);
    QTest::newRow("scale too large") << "scale" << QVariant(12);
    QTest::newRow("scale is no number") << "scale" << QVariant("nan");
    QTest::newRow("scale is empty") << "scale" << QVariant("");
    QTest::newRow("motion is a word") << "reducedMotion" << QVariant("maybe");
    QTest::newRow("no language") << "language" << QVariant("xx");
    QTest::newRow("language is a list") << "language" << QVariant(QStringList{"en", "zh_CN"});
    QTest::newRow("no such pane") << "panes" << QVariant(QStringList{"sofa", ""});
    QTest::newRow("panes is a number") << "panes" << QVariant(3);
    QTest::newRow("cluster is empty") << "cluster" << QVariant("");
    QTest::newRow("cluster is a path") << "cluster" << QVariant("../../etc");
}

void TestSettings::badValuesFallBack() {
    QFETCH(QString, key);
    QFETCH(QVariant, value);
    auto bad = store();
    bad->clear();
    bad->setValue(key, value);
    const Settings settings(std::move(bad)), plain;
    QCOMPARE(settings.look(), plain.look());
    QCOMPARE(settings.scale(), plain.scale());
    QCOMPARE(settings.reducedMotion(), plain.reducedMotion());
    QCOMPARE(settings.language(), plain.language());
    QCOMPARE(settings.cluster(), plain.cluster());
    QCOMPARE(settings.panes(), plain.panes());
}

void TestSettings::badValuesAreNotTaken() {
    Settings settings;
    QSignalSpy language(&settings, &Settings::languageChanged), scale(&settings, &Settings::scaleChanged);
    settings.setLanguage(QStringLiteral("klingon"));
    QCOMPARE(settings.language(), QString());
    settings.setScale(std::numeric_limits<double>::quiet_NaN());
    QCOMPARE(settings.scale(), 1.0);
    QCOMPARE(language.count() + scale.count(), 0);
    settings.setScale(5);
    QCOMPARE(settings.scale(), Settings::kScaleMost);
    settings.setLanguage(QStringLiteral("en"));
    QCOMPARE(language.count() + scale.count(), 2);
}

void TestSettings::nothingIsRememberedWithoutAStore() {
    Settings().setLook(Settings::Projector);
    QCOMPARE(Settings().look(), Settings::Night);
}

RAFTARIUM_TEST_CLASS(TestSettings)
#include "test_settings.moc"
