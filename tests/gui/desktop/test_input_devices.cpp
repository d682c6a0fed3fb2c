// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests use the app with fingers, a touchpad, the keyboard alone and a screen reader's tree.
#include "tests/gui/modes/mode_user.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/exercise/released_recordings.h"

#include <QAccessible>
#include <QSignalSpy>

#include <algorithm>

namespace raftarium::test {

class TestInputDevices : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_user.emplace();
        QVERIFY(m_user->begin(QString::fromStdString(exercise::fixtures::pathOf("split-vote"))));
        gui::Theme::instance()->setReducedMotion(true);
        QVERIFY(eventually([&] { return m_user->session().summary()->revision() > 1; }));
    }
    void cleanup() { m_user.reset(); }

    void theAudienceWindowTakesTouches() {
        ModeUser& user = *m_user;
        user.run("pause");
        user.run("present");
        QQuickWindow* const audience = user.audience();
        QVERIFY(ModeUser::activate(audience) && !user.control("Write", audience->contentItem()));
        audience->grabWindow();
        auto* const stage = gui::findItem<gui::StageItem>(audience->contentItem());
        const QPoint node = stage->mapToScene(stage->centreOf("n2")).toPoint();
        QTest::keyClick(audience, Qt::Key_Period);
        QCOMPARE(audience->grabWindow().pixelColor(node), QColor(Qt::black));
        tap(audience, node);  // only shows the picture again
        QCOMPARE(user.session().roster()->marked(), "");
        tap(audience, node);                        // this is a double tap
        QTest::keyClick(audience, Qt::Key_Period);  // works while the node's menu is open
        QVERIFY(user.evaluate("commands.named('blank').checked").toBool());
        QTest::keyClick(audience, Qt::Key_Period);
        QVERIFY(tap(audience, "Kill (SIGKILL)"));
        QVERIFY(eventually([&] { return user.session().summary()->stoppedNodes() == 1; }));
        QVERIFY(tap(audience, "Logs"));
        QCOMPARE(user.evaluate("page.pictures.name"), "logs");

        QVERIFY(user.transition([&] { user.lessons().open(user.path("lesson.yaml"), 3); }));
        QVERIFY(eventually([&] { return user.lessons().state() == gui::LessonPlayer::Asking; }));
        QVERIFY(stage->isVisible() && tap(audience, "That"));
        QCOMPARE(user.evaluate("lessons.question.chosen"), 1);
        QVERIFY(tap(audience, "Next") && user.lessons().state() != gui::LessonPlayer::Asking);
    }

    void aTapSelectsAndALongPressOpensTheMenu() {
        ModeUser& user = *m_user;
        user.run("pause");
        for (const auto& [workspace, type, selected] :
             {std::tuple("keys", "KeyRow", "current"), std::tuple("wal", "FieldRow", "selected")}) {
            user.window()->setProperty("workspace", workspace);
            const QQuickItem* const row = awaitItem(type);
            QVERIFY(row);
            const QPoint at = ModeUser::centerOf(*row);
            tap(user.window(), at + QPoint(40, 0));  // elsewhere, or the press would be a double tap
            QVERIFY(row->property(selected).toBool());
            QVERIFY(user.topPopup() == nullptr);
            QTest::touchEvent(user.window(), m_screen.get()).press(0, at);
            QVERIFY(eventually([&] { return user.topPopup() != nullptr; }));
            QTest::touchEvent(user.window(), m_screen.get()).release(0, at);
            QVERIFY(user.topPopup() != nullptr);
            const auto* const menu = user.topPopup()->property("background").value<QQuickItem*>();
            QVERIFY(menu->contains(menu->mapFromScene(at + QPoint(2, 2))));
            QTest::keyClick(user.window(), Qt::Key_Escape);
            QVERIFY(user.topPopup() == nullptr);
        }
    }

    void rowsFollowAFingerAndATouchpad() {
        QQuickWindow* const window = m_user->window();
        m_user->run("pause");
        window->resize(1280, 600);
        window->setProperty("workspace", "wal");
        QVERIFY(awaitItem("FieldRow"));
        const QQuickItem* const list = m_user->control("records");
        auto* const rows = list->property("rows").value<QObject*>();
        const QPoint at = ModeUser::centerOf(*list), row(0, qCeil(list->property("rowHeight").toReal()));
        QCOMPARE_GT(rows->property("count").toInt(), rows->property("size").toInt() + 3);
        tap(window, at + QPoint(40, 0));  // the list stops following the newest record
        window->grabWindow();
        rows->setProperty("first", 0);
        QTest::touchEvent(window, m_screen.get()).press(0, at);
        for (int step = 1; step <= 7; ++step) {
            QTest::touchEvent(window, m_screen.get()).move(0, at - row * step / 2);
            window->grabWindow();  // Qt delivers a move with the next frame
        }
        QTest::touchEvent(window, m_screen.get()).release(0, at - row * 7 / 2);
        QCOMPARE(rows->property("first").toInt(), 3);

        for (int pixel = 0; pixel < 3 * row.y(); ++pixel) {
            QWheelEvent event(at, window->mapToGlobal(at), {0, 1}, {0, 12}, {}, {}, Qt::ScrollUpdate, false,
                              Qt::MouseEventSynthesizedBySystem);
            QCoreApplication::sendEvent(window, &event);
        }
        QCOMPARE(rows->property("first").toInt(), 1);
    }

    void theKeyboardReachesNodesAndMessages() {
        ModeUser& user = *m_user;
        QVERIFY(ModeUser::activate(user.window()));
        user.run("pause");
        user.type("2");
        for (const char* key : {"Return", "Menu", "Shift+F10"}) {
            QTest::keySequence(user.window(), QKeySequence(key));
            QVERIFY(spoken().contains("Kill (SIGKILL)"));
            QTest::keyClick(user.window(), Qt::Key_Escape);
        }
        const QSignalSpy notices(user.session().actions(), &gui::Actions::toast);
        user.run("write");
        // N goes through the messages on the screen, which change for as long as the stage is still moving.
        const auto showsPausedMoment = [&session = user.session()] {
            const auto hasEvents = std::make_shared<bool>(false);
            session.actions()->afterEvents([hasEvents] { *hasEvents = true; });
            return eventually([&] { return *hasEvents && session.player()->atNs() >= session.history().endNs(); });
        };
        QVERIFY(eventually([&] {
            if (!user.session().actions()->queue().isIdle() || !showsPausedMoment()) return false;
            if (user.stage().messages().size() >= 2) return true;
            user.run("step");
            return false;
        }));
        for (qsizetype index = 0; index < user.stage().messages().size(); ++index) {
            user.type("n");
            QVERIFY(user.stage().messages()[index].toMap()["checked"].toBool());
            QVERIFY(!spoken().filter("Selected: ").isEmpty());
        }
        for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Down, Qt::Key_Down, Qt::Key_Return})
            QTest::keyClick(user.window(), key);  // Drop
        QVERIFY(eventually([&] { return !user.session().actions()->busy(); }));
        QCOMPARE(notices.last().first().toString(), "");
        QVERIFY(eventually(
            [&] { return !spoken().filter(QRegularExpression("^Selected: .*([Dd]ropped|[Ll]ost)")).isEmpty(); }));

        // A virtual keyboard can send C with the code of the key 1.
        QVERIFY(!gui::KeyPlaces::keyAt(10, Qt::Key_C, Qt::ControlModifier));
    }

    void aScreenReaderFindsQuestionsDialogsAndErrors() {
        ModeUser& user = *m_user;
        user.evaluate("questions.askWipe('n2')");
        QCOMPARE(spoken(QAccessible::Dialog), QStringList{user.topPopup()->property("title").toString()});
        QVERIFY(user.click("Cancel"));
        QVERIFY(ModeUser::activate(user.window()));
        for (const char* command : {"palette", "guide", "glossary", "shortcuts", "tour", "open", "lessons"}) {
            user.run(command);
            QVERIFY2(eventually([&] { return !spoken(QAccessible::Dialog).join("").isEmpty(); }), command);
            QTest::keyClick(user.window(), Qt::Key_Escape);
            QVERIFY2(spoken(QAccessible::Dialog).isEmpty(), command);
        }
        QVERIFY(user.transition([&] { user.lessons().open(user.path("lesson.yaml"), 3); }));
        QVERIFY(eventually([&] { return spoken().contains("Which"); }));
        (void)user.start({"--replay", user.path("missing.raftrace")});
        QVERIFY(eventually([&] { return !spoken().filter("No such file").isEmpty(); }));
    }

    void theKeyboardAnswersWithNumbersAndNodes() {
        ModeUser& user = *m_user;
        user.write("picks.yaml",
                   "title: Picks\nabout: About\ncluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n"
                   "  - {ask: Count, pick: number, choices: [{value: '1', right: true}, {value: '2'}], say: Two}\n"
                   "  - {ask: Who, pick: node, choices: [{value: n1, right: true}, {en: None}], say: Three}\n");
        const auto reaches = [&](auto state) { return eventually([&] { return user.lessons().state() == state; }); };
        QVERIFY(user.transition([&] { user.lessons().open(user.path("picks.yaml"), 1); }));
        QVERIFY(reaches(gui::LessonPlayer::Reading));
        user.run("present");
        QVERIFY(ModeUser::activate(user.audience()) && ModeUser::activate(user.window()));
        user.run("glossary");
        user.run("lessonNext");
        QVERIFY(reaches(gui::LessonPlayer::Asking));
        QVERIFY(eventually([&] { return user.topPopup()->property("activeFocus").toBool(); }));
        QTest::keyClick(user.window(), Qt::Key_Escape);
        user.type("2.");
        QCOMPARE(user.evaluate("[activeFocusItem.text, commands.named('blank').checked].join()"), "2,true");

        user.run("lessonNext");
        QVERIFY(reaches(gui::LessonPlayer::Reading));
        user.run("lessonNext");
        QVERIFY(reaches(gui::LessonPlayer::Asking));
        user.window()->grabWindow();
        const auto prompts = user.window()->findChildren<QQuickItem*>("pickPrompt");
        QVERIFY(std::ranges::any_of(prompts, [](const QQuickItem* prompt) {
            return prompt->isVisible() && prompt->property("text").toString().endsWith("or choose below.");
        }));
        user.type("1");
        QTest::keyClick(user.window(), Qt::Key_Return);
        QCOMPARE(user.evaluate("lessons.question.chosen"), 0);
    }

    void captionsAndNoticesAreAnnounced() {
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
        static QStringList announced;
        const auto previous = QAccessible::installUpdateHandler([](QAccessibleEvent* event) {
            if (event->type() == QAccessible::Announcement)
                announced << static_cast<QAccessibleAnnouncementEvent*>(event)->message();
        });
        const auto restore = qScopeGuard([previous] { QAccessible::installUpdateHandler(previous); });
        m_user->session().actions()->say("A notice", {}, true);
        QVERIFY(eventually([] { return announced.contains("A notice"); }));
        m_user->run("pause");  // otherwise the next caption may replace this one before a frame shows it
        m_user->run("write");
        QVERIFY(eventually([] { return !announced.filter("appends x").isEmpty(); }));
#else
        QSKIP("announcements need Qt 6.8");
#endif
    }

private:
    void tap(QWindow* window, QPoint at) const {
        QTest::touchEvent(window, m_screen.get()).press(0, at);
        QTest::touchEvent(window, m_screen.get()).release(0, at);
    }
    bool tap(QQuickWindow* window, const QString& label) const {
        if (!eventually([&] { return m_user->control(label, window->contentItem()) != nullptr; })) return false;
        // A question is fitted into its panel only after the first layout.
        for (int pass = 0; pass < 2; ++pass) {
            QCoreApplication::processEvents();
            window->grabWindow();
        }
        tap(window, ModeUser::centerOf(*m_user->control(label, window->contentItem())));
        return true;
    }
    const QQuickItem* awaitItem(const char* type) const {
        const QQuickItem* item = nullptr;
        const bool found = eventually([&] {
            m_user->window()->grabWindow();
            for (QList<QQuickItem*> items{m_user->window()->contentItem()}; !items.isEmpty();) {
                item = items.takeFirst();
                if (!item->isVisible()) continue;
                if (QByteArray(item->metaObject()->className()).startsWith(type)) return true;
                items << item->childItems();
            }
            return false;
        });
        return found ? item : nullptr;
    }
    QStringList spoken(std::optional<QAccessible::Role> role = {}) const {
        QStringList names;
        for (QList<QAccessibleInterface*> nodes{m_user->window()->accessibleRoot()}; !nodes.isEmpty();) {
            const QAccessibleInterface* const node = nodes.takeFirst();
            if (!node->state().invisible && role.value_or(node->role()) == node->role())
                names << node->text(QAccessible::Name).simplified();
            for (int index = node->childCount() - 1; index >= 0; --index) nodes << node->child(index);
        }
        return names;
    }

    std::optional<ModeUser> m_user;
    std::unique_ptr<QPointingDevice> m_screen{QTest::createTouchDevice()};
};

}  // namespace raftarium::test

using raftarium::test::TestInputDevices;
RAFTARIUM_TEST_CLASS(TestInputDevices)
#include "test_input_devices.moc"
