// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests keep the manual in step with the product. With RAFTARIUM_UPDATE_MANUAL set, they rewrite the lesson
// tables in the teacher's guides first, which is what `./dev pictures` does.
#include "cluster/course/built_in.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

#include <algorithm>

using namespace raftarium;

namespace {

const QDir kManualRoot(test::sourcePath({}));

QString readPage(const QString& path) {
    QFile file(kManualRoot.filePath(path));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QStringList manualPages() {
    QStringList pages = kManualRoot.entryList({"*.md"});
    for (const char* folder : {"cluster", "gui", "packaging", "proto", "resources", "tests"})
        for (QDirIterator each(kManualRoot.filePath(folder), {"*.md"}, QDir::Files, QDirIterator::Subdirectories);
             each.hasNext();)
            pages.append(kManualRoot.relativeFilePath(each.next()));
    return pages;
}

QStringList capturesIn(const QString& text, const QString& pattern) {
    QStringList captures;
    for (const auto& match : QRegularExpression(pattern, QRegularExpression::MultilineOption).globalMatch(text))
        captures.append(match.captured(1));
    return captures;
}

// Returns the anchors that GitHub creates for the page's headings.
QStringList anchorsOf(const QString& page) {
    QStringList anchors;
    for (const QString& heading : capturesIn(readPage(page), "^#+ (.+)$"))
        anchors.append(heading.toLower().remove(QRegularExpression("[^\\p{L}\\p{N} _-]")).replace(' ', '-'));
    return anchors;
}

QString lessonTable(const QString& heading, const std::string& language) {
    const course::Course& all = course::builtInCourse();
    const auto localized = [&](const base::LocalizedText& text) { return QString::fromStdString(text.in(language)); };
    QString table = heading + "\n|---|---|--:|---|\n";
    for (const course::Chapter& chapter : all.chapters) {
        if (chapter.kind != course::ItemKind::lesson) continue;
        table += QString("|**%1. %2**||||\n").arg(chapter.part).arg(localized(chapter.title));
        for (const std::size_t index : chapter.items) {
            const course::Item& item = all.items[index];
            const QString title = (QString::fromStdString(item.label) + ' ' + localized(item.title)).trimmed();
            table += QString("|%1|`%2`|%3|%4|\n")
                         .arg(title, QString::fromStdString(item.name), QString::number(item.minutes),
                              item.canSwitchToEtcd ? "✓" : "");
        }
    }
    return table;
}

}  // namespace

class TestGuides : public QObject {
    Q_OBJECT

private slots:
    void guideListsTheCourse_data() {
        QTest::addColumn<QString>("page");
        QTest::addColumn<QString>("table");
        QTest::newRow("en") << "resources/course/TEACHING.md" << lessonTable("|Lesson|Name|Minutes|etcd|", "en");
        QTest::newRow("zh_CN") << "resources/course/TEACHING.zh-CN.md" << lessonTable("|课程|名称|分钟|etcd|", "zh_CN");
    }
    void guideListsTheCourse() {
        QFETCH(QString, page);
        QFETCH(QString, table);
        const QString text = readPage(page), begin = "<!-- lessons -->\n", end = "<!-- /lessons -->";
        QVERIFY(text.contains(begin) && text.contains(end));
        const QString wanted = text.section(begin, 0, 0) + begin + '\n' + table + '\n' + end + text.section(end, 1);
        if (qEnvironmentVariableIsSet("RAFTARIUM_UPDATE_MANUAL")) {
            QFile file(kManualRoot.filePath(page));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(wanted.toUtf8());
        }
        QVERIFY2(readPage(page) == wanted, "the lesson table is out of date: run ./dev pictures");

        const std::vector<course::Item>& items = course::builtInCourse().items;
        for (const QString& name : capturesIn(wanted, "`([a-z][a-z0-9-]*)`")) {
            const bool isItem = std::ranges::count(items, name.toStdString(), &course::Item::name) > 0;
            QVERIFY2(isItem || name == "etcdctl" || name.startsWith("raftarium"), qPrintable(name));
        }
        for (const course::Item& item : items)
            if (item.kind == course::ItemKind::exercise)
                QVERIFY2(wanted.contains(QString::fromStdString('`' + item.name + '`')), item.name.c_str());
    }

    void linksResolveAndEveryPictureIsUsed() {
        QSet<QString> linked;
        for (const QString& page : manualPages()) {
            for (const QString& link : capturesIn(readPage(page), "\\]\\(([^):]+)\\)")) {
                const QString file = link.section('#', 0, 0), anchor = link.section('#', 1);
                const QString target = file.isEmpty() ? page : QDir::cleanPath(QFileInfo(page).path() + '/' + file);
                QVERIFY2(kManualRoot.exists(target), qPrintable(page + ": " + link));
                QVERIFY2(anchor.isEmpty() || anchorsOf(target).contains(anchor), qPrintable(page + ": " + link));
                linked.insert(target);
            }
        }
        const QFileInfoList pictures =
            QDir(kManualRoot.filePath("resources/pictures")).entryInfoList({"*.png", "*.webp"});
        QVERIFY(!pictures.isEmpty());
        for (const QFileInfo& picture : pictures) {
            QVERIFY2(linked.contains("resources/pictures/" + picture.fileName()), qPrintable(picture.fileName()));
            QVERIFY2(picture.size() <= 2'000'000, qPrintable(picture.fileName()));
        }
    }
};

RAFTARIUM_TEST_CLASS(TestGuides)
#include "test_guides.moc"
