// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests keep the manual in step with the product. With RAFTARIUM_UPDATE_MANUAL set, they rewrite the lesson
// tables in the guide first, which is what `./dev pictures` does.
#include "cluster/teaching/course/built_in.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QSet>
#include <QTest>
#include <QXmlStreamReader>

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

QStringList guidePages(const QString& language) {
    return QDir(kManualRoot.filePath("resources/guide/" + language)).entryList({"*.md"});
}

QString readGuide(const QString& language, const QString& page) {
    return readPage("resources/guide/" + language + '/' + page);
}

// Returns the heading levels, step numbers, list items, table rows and linked files in order, without any language.
QStringList outlineOf(const QString& page) {
    QStringList parts = capturesIn(page, R"((^#+ |^\d+\. |^[*-] |^\||(?<=\]\()[^)#]+))");
    return parts.replaceInStrings(".zh-CN", "");
}

QStringList labelsIn(QString page) {
    static const QRegularExpression key(
        R"(^((Ctrl|Alt|Shift)\+)*(.|F\d+|Space|Backspace|Shift|Enter|Esc|空格|空格键|退格键)$)");
    page.remove(QRegularExpression("(?s)<!-- lessons -->.*<!-- /lessons -->"));
    QStringList labels = capturesIn(page, R"(\*\*(.+?)\*\*)");
    // A Chinese label can have a single character.
    labels.removeIf([](const QString& label) {
        return key.match(label).hasMatch() && (label.size() > 1 || label[0].script() != QChar::Script_Han);
    });
    return labels;
}

// Returns each text of the app with its Chinese translations. Arrows and icons around a label are left out.
QMultiHash<QString, QString> appTranslations() {
    static const QRegularExpression icons(R"(^[\p{So}\p{Sm}] | [\p{So}\p{Sm}]$)");
    QMultiHash<QString, QString> translations;
    QString source;
    for (QXmlStreamReader xml(readPage("resources/translations/raftarium_zh_CN.ts")); !xml.atEnd();) {
        if (xml.readNext() != QXmlStreamReader::StartElement) continue;
        if (xml.name() == u"source")
            source = xml.readElementText().remove(icons);
        else if (xml.name() == u"translation" && !xml.attributes().hasAttribute("type"))
            translations.insert(source, xml.readElementText(QXmlStreamReader::IncludeChildElements).remove(icons));
    }
    return translations;
}

QString lessonTable(const QString& heading, const std::string& language) {
    const course::Course& all = course::builtInCourse();
    const auto localized = [&](const base::LocalizedText& text) { return QString::fromStdString(text.in(language)); };
    QString table = heading + "\n|---|---|--:|---|\n";
    for (int number = 0; const course::Chapter& chapter : all.chapters) {
        table += QString("|**%1. %2**||||\n").arg(++number).arg(localized(chapter.title));
        for (const std::string& id : chapter.ids) {
            const course::Item& item = *all.find(id);
            if (item.kind != course::ItemKind::lesson) continue;
            const QString title = (item.isCore ? "★ " : "") + localized(item.title);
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
        QTest::newRow("en") << "resources/guide/en/course-map.md" << lessonTable("|Lesson|Name|Minutes|etcd|", "en");
        QTest::newRow("zh_CN") << "resources/guide/zh-CN/course-map.md"
                               << lessonTable("|课程|名称|分钟|etcd|", "zh_CN");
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
        const QString topics = wanted.section(end, 1),
                      homework = readPage(QFileInfo(page).path() + "/puzzles-and-exercises.md");
        for (const course::Item& item : items) {
            const QString name = QString::fromStdString('`' + item.name + '`');
            QVERIFY2(item.kind == course::ItemKind::schedule || topics.contains(name), qPrintable(name));
            if (item.kind == course::ItemKind::exercise || item.kind == course::ItemKind::puzzle)
                QVERIFY2(homework.contains(name), qPrintable(name));
        }
    }

    void bothLanguagesHaveTheSameParts() {
        const QStringList pages = guidePages("en");
        QVERIFY(!pages.isEmpty());
        QCOMPARE(guidePages("zh-CN"), pages);
        for (const QString& page : pages) {
            const QStringList english = outlineOf(readGuide("en", page)), chinese = outlineOf(readGuide("zh-CN", page));
            QVERIFY2(english == chinese, qPrintable(page + '\n' + english.join(' ') + '\n' + chinese.join(' ')));
            for (const auto& [language, count] : {std::pair("en", 0), {"zh-CN", 1}})
                for (const QString& picture : capturesIn(readGuide(language, page), R"(\(([^(]+\.png)\))"))
                    QVERIFY2(picture.count(".zh-CN.") == count, qPrintable(page + ": " + picture));
        }
    }

    // In the guide, bold text is a label or a key, and each Chinese page has the translations of the English labels.
    void theGuideNamesOnlyLabelsThatTheAppHas() {
        const QMultiHash<QString, QString> translations = appTranslations();
        QStringList wrong;
        for (const QString& page : guidePages("en")) {
            const QStringList chinese = labelsIn(readGuide("zh-CN", page));
            QStringList expected;
            for (const QString& label : labelsIn(readGuide("en", page))) {
                const QStringList translated = translations.values(label);
                expected += translated;
                if (translated.isEmpty())
                    wrong.append("en/" + page + " has " + label);
                else if (std::ranges::find_first_of(chinese, translated) == chinese.end())
                    wrong.append("zh-CN/" + page + " lacks " + translated.join(" or "));
            }
            for (const QString& label : chinese)
                if (!expected.contains(label)) wrong.append("zh-CN/" + page + " has " + label);
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join('\n')));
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
