// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What classrooms have: other keyboards, small screens, desktops that fall asleep.
#include "gui/app/commands/key_places.h"
#include "gui/app/window/awake.h"
#include "gui/session/models/text/typed_path.h"
#include "tests/gui/current_test.h"
#include "tests/gui/window_test.h"
#include "tests/runner/test_class.h"

#include <QDBusMessage>
#include <QDir>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <set>

using namespace raftarium::gui;

namespace {

// A desktop as Awake sees one.
class Desktop : public QObject {
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.ScreenSaver")

public:
    std::set<uint> held;

public slots:
    uint Inhibit(const QString& app, const QString&) {  // NOLINT(readability-identifier-naming): as D-Bus calls it
        if (app != QLatin1String("Raftarium")) return 0;
        held.insert(++m_last);
        return m_last;
    }
    void UnInhibit(uint cookie) { held.erase(cookie); }  // NOLINT(readability-identifier-naming)

private:
    uint m_last = 40;
};

}  // namespace

class TestClassroom : public WindowTest {
    Q_OBJECT

private slots:
    void init() {
        if (currentTestIsOneOf({"aFrenchDigitSelectsANode", "awakeInTheWindow"})) open();
    }
    void cleanup() { close(); }

    void keysByTheirPlace_data() {
        QTest::addColumn<quint32>("place");
        QTest::addColumn<int>("key");
        QTest::addColumn<int>("modifiers");
        QTest::addColumn<int>("stands");  // 0: for itself
        const auto row = [](const char* name, quint32 place, int key, int stands, int modifiers = 0) {
            QTest::newRow(name) << place << key << modifiers << stands;
        };
        row("French 1", 10, Qt::Key_Ampersand, Qt::Key_1);
        row("French 2", 11, Qt::Key_Eacute, Qt::Key_2);
        row("Czech 1", 10, Qt::Key_Plus, Qt::Key_1);
        row("Czech 3", 12, 0x160, Qt::Key_3);
        row("American 1", 10, Qt::Key_1, 0);
        row("French Shift+1", 10, Qt::Key_1, 0, Qt::ShiftModifier);
        row("French bracket by AltGr", 14, Qt::Key_BracketLeft, 0);
        row("French A", 24, Qt::Key_A, 0);
        row("Russian K", 45, 0x41B, Qt::Key_K);
        row("Russian Ctrl+K", 45, 0x41B, Qt::Key_K, Qt::ControlModifier);
        row("Greek L", 46, 0x39B, Qt::Key_L);
        row("Russian bracket", 34, 0x425, Qt::Key_BracketLeft);
        row("Escape", 9, Qt::Key_Escape, 0);
        row("F5", 71, Qt::Key_F5, 0);
        row("no place", 0, 0x41B, 0);
    }
    void keysByTheirPlace() {
        QFETCH(quint32, place);
        QFETCH(int, key);
        QFETCH(int, modifiers);
        QFETCH(int, stands);
        const auto found = KeyPlaces::keyAt(place, key, static_cast<Qt::KeyboardModifiers>(modifiers));
        QCOMPARE(found ? static_cast<int>(*found) : 0, stands);
    }

    // As the system sends it: with its place.
    void aFrenchDigitSelectsANode() {
        const auto press = [this](quint32 place, int key, const QString& text) {
            QKeyEvent event(QEvent::KeyPress, key, Qt::NoModifier, place, 0, 0, text);
            QCoreApplication::sendEvent(window(), &event);
        };
        press(12, Qt::Key_QuoteDbl, QStringLiteral("\""));
        QCOMPARE(m_session->roster()->selected(), QStringLiteral("n3"));
        press(13, Qt::Key_Apostrophe, QStringLiteral("'"));
        QCOMPARE(m_session->roster()->selected(), QStringLiteral("n4"));
        press(45, 0x41B, QStringLiteral("л"));
        QTRY_COMPARE(m_cluster->done(), std::vector<std::string>{"kill n4"});
    }

    // Only while somebody watches; on a bus of its own.
    void awakeWhileAClassWatches() {
        RAFTARIUM_SKIP_WITHOUT(!QStandardPaths::findExecutable(QStringLiteral("dbus-daemon")).isEmpty(),
                               "dbus-daemon is not installed");
        QProcess daemon;
        daemon.start(QStringLiteral("dbus-daemon"),
                     {QStringLiteral("--session"), QStringLiteral("--nofork"), QStringLiteral("--print-address")});
        QVERIFY(daemon.waitForReadyRead(30'000));
        const QString address = QString::fromLatin1(daemon.readLine().trimmed());
        {
            QDBusConnection theirs = QDBusConnection::connectToBus(address, QStringLiteral("desktop"));
            const QDBusConnection ours = QDBusConnection::connectToBus(address, QStringLiteral("app"));
            const QDBusConnection none(QStringLiteral("none"));
            Desktop desktop;
            QVERIFY(theirs.registerObject(QStringLiteral("/org/freedesktop/ScreenSaver"), &desktop,
                                          QDBusConnection::ExportAllSlots));
            QVERIFY(theirs.registerService(QStringLiteral("org.freedesktop.ScreenSaver")));
            Awake awake(ours, none);
            QVERIFY(desktop.held.empty());
            awake.setOn(true);
            QTRY_COMPARE(desktop.held.size(), std::size_t{1});
            awake.setOn(false);
            QTRY_VERIFY(desktop.held.empty());
            awake.setOn(true);
            awake.setOn(false);  // before the answer
            awake.setOn(true);
            QTRY_COMPARE(desktop.held.size(), std::size_t{1});
        }
        QDBusConnection::disconnectFromBus(QStringLiteral("desktop"));
        QDBusConnection::disconnectFromBus(QStringLiteral("app"));
        daemon.terminate();
        QVERIFY(daemon.waitForFinished());
    }
    void awakeInTheWindow() {
        const auto* awake = window()->findChild<Awake*>();
        QVERIFY(awake && !awake->on());
        QTest::keyClick(window(), Qt::Key_F5);
        QTRY_VERIFY(awake->on());
        window()->setProperty("presenting", false);
        QTRY_VERIFY(!awake->on());
        m_lessons->open(QStringLiteral("why-agree"));
        QTRY_VERIFY(awake->on());
        m_lessons->leave();
        QTRY_VERIFY(!awake->on());
    }

    // The room is a screen without its bars.
    void theFirstWindowFits_data() {
        QTest::addColumn<QRect>("room");
        QTest::addColumn<bool>("filled");
        QTest::newRow("projector") << QRect(0, 0, 1280, 720) << true;
        QTest::newRow("laptop with a bar") << QRect(0, 27, 1366, 741) << true;
        QTest::newRow("just too low") << QRect(0, 0, 1920, 1040) << true;
        QTest::newRow("desktop") << QRect(70, 32, 1850, 1168) << false;
        QTest::newRow("the second screen") << QRect(1920, 0, 2560, 1400) << false;
    }
    void theFirstWindowFits() {
        QFETCH(QRect, room);
        QFETCH(bool, filled);
        const FirstPlace first = firstPlaceIn(room);
        QVERIFY(room.contains(first.place));
        QCOMPARE(first.filled, filled);
        QCOMPARE(first.place.size(), kWindowSize.boundedTo(room.size() - QSize(16, 48)));
    }

    void pathsAsPeopleTypeThem() {
        const QString home = QDir::homePath();
        QCOMPARE(pathOfTyped(QStringLiteral("~/a b")), home + QStringLiteral("/a b"));
        QCOMPARE(pathOfTyped(QStringLiteral("~")), home);
        QCOMPARE(pathOfTyped(QStringLiteral(" '/tmp/a b' ")), QStringLiteral("/tmp/a b"));
        QCOMPARE(pathOfTyped(QStringLiteral("file:///tmp/a%20b")), QStringLiteral("/tmp/a b"));
        QCOMPARE(pathOfTyped(QStringLiteral("logs/")), QDir::currentPath() + QStringLiteral("/logs/"));
        QVERIFY(pathOfTyped(QString()).isEmpty());
    }
    void offeredFoldersAreMade() {
        QTemporaryDir folder;
        const QByteArray before = qgetenv("HOME");
        qputenv("HOME", folder.path().toLocal8Bit());
        const QString picture = offeredPicture(QStringLiteral("a.png"));
        const bool there = QDir(folder.path()).exists(QStringLiteral("Pictures"));
        makeOfferedFolder(picture);
        const bool made = QFileInfo(QFileInfo(picture).path()).isDir();
        makeOfferedFolder(folder.filePath(QStringLiteral("other/a.png")));
        const bool other = QFileInfo::exists(folder.filePath(QStringLiteral("other")));
        qputenv("HOME", before);
        QVERIFY(picture.startsWith(folder.path()));
        QVERIFY(!there && made && !other);
    }
};

RAFTARIUM_TEST_CLASS(TestClassroom)
#include "test_classroom.moc"
