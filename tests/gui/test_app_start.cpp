// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the app does before its window: a recording that is named alone, the fonts that came with it, its icon.
#include "gui/app/startup/app_icon.h"
#include "gui/app/startup/options.h"
#include "gui/app/startup/own_fonts.h"
#include "gui/app/startup/qt_messages.h"
#include "gui/session/models/text/language.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QFontDatabase>
#include <QQmlComponent>
#include <QQmlEngine>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace raftarium::gui;

class TestAppStart : public QObject {
    Q_OBJECT
private slots:
    void aFileAloneIsARecording() {
        QTemporaryDir folder;
        const QString file = folder.filePath("a lesson.raftrace");
        QFile recording(file);
        QVERIFY(recording.open(QIODevice::WriteOnly) && recording.write("RAFTRACE") > 0 && recording.flush());
        const auto options = parseOptions({"raftarium", file});
        QVERIFY(options.ok());
        QCOMPARE(options->replay, file);
        for (const QStringList& wrong : {QStringList{file, file}, QStringList{"--replay", file, file}})
            QVERIFY2(!parseOptions(QStringList{"raftarium"} + wrong).ok(), qPrintable(wrong.join(' ')));
    }

    void aLanguageMatchesOnlyInItsScript() {
        for (const char* tag : {"zh", "zh-CN", "zh-SG", "zh-Hans"})
            QCOMPARE(Language::bestMatch({QString::fromLatin1(tag)}), QStringLiteral("zh_CN"));
        for (const char* tag : {"zh-TW", "zh-Hant", "de", "en-GB"})
            QCOMPARE(Language::bestMatch({QString::fromLatin1(tag)}), QStringLiteral("en"));
        QCOMPARE(Language::bestMatch({QStringLiteral("zh-TW"), QStringLiteral("zh-CN")}), QStringLiteral("zh_CN"));
    }

    void fontsBesideTheProgram() {
        QVERIFY(ownFontsFolder().endsWith("/share/raftarium/fonts") && !ownFontsFolder().contains(".."));
        QCOMPARE(loadOwnFonts("/nowhere"), 0);
        const QString font = QStringLiteral("/usr/share/fonts/truetype/jetbrains-mono/JetBrainsMono-Medium.ttf");
        RAFTARIUM_SKIP_WITHOUT(QFile::exists(font), "JetBrains Mono is not installed");
        QTemporaryDir folder;
        QVERIFY(QFile::copy(font, folder.filePath("Medium.ttf")));
        QVERIFY(QFile::copy(font, folder.filePath("notes.txt")));
        QCOMPARE(loadOwnFonts(folder.path()), 1);
        QVERIFY(QFontDatabase::families().contains("JetBrains Mono"));
    }

    void restartingTheLastTimerPrintsNoWarning() {
        static QStringList printed;
        const QtMessageHandler original = qInstallMessageHandler(
            [](QtMsgType, const QMessageLogContext&, const QString& text) { printed.append(text); });
        const auto restore = qScopeGuard([original] { qInstallMessageHandler(original); });
        dropFalseQtWarning();

        QQmlEngine engine;
        QQmlComponent component(&engine);
        component.setData(R"(import QtQuick
            Item {
                property int ticks: 0
                property bool fired: false
                Timer { id: first; interval: 50; repeat: true; running: true; onTriggered: ++ticks }
                Timer { id: second; interval: 50; onTriggered: fired = true }
                function swap() { first.stop(); Qt.callLater(() => second.start()); second.start(); second.stop() }
            })",
                          {});
        const std::unique_ptr<QObject> timers(component.create());
        QVERIFY2(timers, qPrintable(component.errorString()));
        QTRY_VERIFY(timers->property("ticks").toInt() > 0);
        QVERIFY(QMetaObject::invokeMethod(timers.get(), "swap"));
        QTRY_VERIFY(timers->property("fired").toBool());
        qWarning("a real warning");
        QCOMPARE(printed, QStringList{"a real warning"});
    }

    // The middle is the leader; the small picture is one of its own.
    void theIcon() {
        for (const int size : {16, 48, 256}) {
            const QImage picture = appIcon().pixmap(size).toImage();
            QCOMPARE(picture.size(), QSize(size, size));
            const QColor middle = picture.pixelColor(size / 2, size / 2);
            QVERIFY2(middle.blue() > 200 && middle.alpha() == 255, qPrintable(middle.name(QColor::HexArgb)));
            QCOMPARE(picture.pixelColor(0, 0).alpha(), 0);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestAppStart)
#include "test_app_start.moc"
