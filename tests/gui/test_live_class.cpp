// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests share lessons from the real window, on loopback. RAFTARIUM_LONG adds whole built-in lessons in Chromium.
#include "cluster/web/page/document_html.h"
#include "gui/app/startup/options.h"
#include "gui/teaching/lessons/live/qr_code_item.h"
#include "tests/gui/current_test.h"
#include "tests/gui/lesson_fixture.h"
#include "tests/gui/phone_browser.h"
#include "tests/ports/free_ports.h"
#include "tests/runner/test_class.h"
#include "tests/web/classroom/gunzip.h"
#include "tests/web/classroom/http_student.h"
#include "tests/web/page/page_tools.h"

#include <QPainter>

namespace raftarium::gui {

class TestLiveClass : public QObject, LessonFixture {
    Q_OBJECT

    LiveClass* m_live = nullptr;
    int m_port = 0;

    // The right choice depends on `value`, which is written only after the reveal.
    QString lessonFile(const QByteArray& value) const {
        return writeLesson("shared.yaml",
                           QByteArray("title: {en: Shared, zh_CN: 共享}\nabout: {en: About, zh_CN: 简介}\ncluster: "
                                      "{nodes: 1, pace: etcd}\nsteps:\n"
                                      "  - {do: [{until: calm}, put x visible], say: {en: <b>Hello</b>, zh_CN: 你好}}\n"
                                      "  - ask: {en: Which value, zh_CN: 哪个值}\n"
                                      "    choices:\n"
                                      "      - {en: This, zh_CN: 这个, right: \"entry(n1, 'put x = hidden1') > 0\"}\n"
                                      "      - {en: That, zh_CN: 那个, right: \"entry(n1, 'put x = hidden2') > 0\"}\n"
                                      "    do: [put x VALUE]\n"
                                      "    wait: entry(n1, 'put x = VALUE') > 0\n"
                                      "    say: {en: Because of VALUE, zh_CN: 因为 VALUE}\n")
                               .replace("VALUE", value)
                               .constData());
    }
    void share() {
        QCOMPARE(m_live->start("127.0.0.1"), QString());
        QTRY_VERIFY(item("stopSharing"));
        press(Qt::Key_Right);
        QTRY_VERIFY(!m_live->joinScreenShown());
    }
    bool reachesQuestion(const QByteArray& value) {
        if (!m_lessons->tryOpen(lessonFile(value)) || !reaches(LessonPlayer::Reading)) return false;
        m_lessons->advance();
        return reaches(LessonPlayer::Asking);
    }
    static QByteArray everythingIn(const QJsonValue& update) {
        QByteArray all = QJsonDocument(update.toObject()).toJson();
        for (const QJsonValue chunk : update["stage"]["chunks"].toArray())
            all += QByteArray::fromStdString(test::chunkBytes(chunk.toString().toUtf8()));
        return all;
    }

    void voteTwice(PhoneBrowser& english, PhoneBrowser& chinese) {
        const QuestionModel& question = *m_lessons->question();
        if (question.number() == 1) chinese.run("open " + m_live->url());  // joins late
        QVERIFY(english.shows("asked", question.text()) && english.vote(1) && english.vote(0));
        english.run("open " + m_live->url());
        QVERIFY(english.confirms(0));
        QVERIFY(chinese.shows("number", QStringLiteral("第 %1 题").arg(question.number())));
        // This is how a tunnel responds while it reconnects.
        if (question.number() == 1)
            chinese.run("realFetch = fetch, fetch = async () => new Response('', {status: 404})");
        else
            chinese.run("offline");
        chinese.tap(1);
        QVERIFY(chinese.shows("status", "正在重连") && chinese.shows("receipt", "正在提交"));
        QTRY_COMPARE(shown("turnout"), "1 of 2 voted");
        chinese.run(question.number() == 1 ? "fetch = realFetch" : "online");
        QVERIFY(chinese.confirms(1));

        click("voteAgain");
        QVERIFY(english.shows("badge", "2nd vote") && english.vote(1));
        QVERIFY(chinese.shows("badge", "第二轮") && chinese.vote(1));
        QCOMPARE(question.voteSummary(), QString());
        press(Qt::Key_A);
        QCOMPARE(question.chosen(), -1);
        m_lessons->next();
        QVERIFY(question.voteSummary().startsWith("A 1 → 0 · B 1 → 2"));
        QVERIFY(question.totalBefore() == 2 && question.totalAfter() == 2);
        QVERIFY(english.shows("receipt", "You changed from A to B") && chinese.shows("choices", "50%100%"));
    }

private slots:
    void initTestCase() {
        RAFTARIUM_SKIP_WITHOUT(nodeIsBuilt(), "raftarium-node is not built");
        useTemporaryHome();
    }
    void init() {
        if (currentTestIsOneOf({"aPublicUrlIsWrittenAsBrowsersDo", "theQrCodeHasAMarginOfFourModules"})) return;
        openWindow();
        m_live = m_lessons->live();
        m_port = test::freePort();
        m_live->setOptions({.port = m_port});
    }
    void cleanup() { closeWindow(); }

    void aPublicUrlIsWrittenAsBrowsersDo() {
        const auto parsed = [](const char* url) {
            const auto options = parseOptions({"raftarium", "--share-url", url});
            return options ? options->shareUrl : QString();
        };
        QCOMPARE(parsed(" HTTPS://Class.Example:443/ "), "https://class.example");
        QCOMPARE(parsed("http://class.example:81/raft/"), "http://class.example:81/raft");
        for (const char* url : {"class.example", "ftp://a", "https://", "https://a?b", "https://user@a"})
            QCOMPARE(parsed(url), QString());
        QVERIFY(!parseOptions({"raftarium", "--share-port", "65537"}).ok());
    }

    void theQrCodeHasAMarginOfFourModules() {
        constexpr int kSide = 21 + 2 * 4;  // the smallest code, at one pixel per module
        QrCodeItem code;
        code.setUrl("http://a");
        code.setSize({kSide, kSide});
        QImage image(kSide, kSide, QImage::Format_RGB32);
        QPainter painter(&image);
        code.paint(&painter);
        for (int i = 0; i <= 4; ++i) QCOMPARE(image.pixelColor(i, i), QColor(i < 4 ? Qt::white : Qt::black));
    }

    void nothingGivesTheAnswerAway() {
        share();
        test::HttpStudent student(m_live->url()), neighbor(m_live->url());
        QVERIFY(student.join() == 200 && neighbor.join() == 200);
        QList<QJsonObject> screens;
        QSet<int> rightChoices;
        for (const QByteArray value : {"hidden1", "hidden2"}) {
            QVERIFY(reachesQuestion(value));
            const int variant = static_cast<int>(screens.size());
            QCOMPARE(neighbor.vote(variant + 1, 1, variant), 200);
            QuestionModel& model = *m_lessons->question();
            model.setVotes(variant, false, 7);
            model.choose(1 - variant);  // the teacher disagrees with the class
            QVERIFY(!model.chosenByClass() && !model.results().constLast().voted);
            model.choose(variant);
            QVERIFY(model.chosenByClass() && model.results().constLast().voted);
            QTRY_COMPARE(m_live->voted(), 1);
            QTRY_VERIFY_WITH_TIMEOUT(everythingIn(student.poll()).contains("visible"), kWithinMs);
            const QJsonValue before = student.poll();
            QVERIFY(!everythingIn(before).contains(value) && everythingIn(before).count("Because") == variant);
            QJsonObject fields = before.toObject();
            // The second lesson still lists the answer of the first.
            QCOMPARE(fields.take("revealed").toObject().value("questions").toArray().size(), variant);
            QCOMPARE(fields.keys().join(' '), "receipt round screen stage students tick voted");
            QJsonObject screen = before["screen"].toObject(), question = screen["question"].toObject();
            question.remove("id");
            screen["question"] = question;
            screens << screen;

            m_lessons->reveal();
            QVERIFY(reaches(LessonPlayer::Reading));
            const QJsonValue after = student.poll();
            QVERIFY(everythingIn(after).contains("Because of " + value));
            QCOMPARE(after["screen"]["question"]["totals"][0][variant].toInt(), 8);
            QCOMPARE(after["revealed"]["questions"][0]["explanation"]["en"], QString("Because of " + value));
            rightChoices << after["screen"]["question"]["right"].toInt(-1);
        }
        QCOMPARE(screens[0], screens[1]);
        QCOMPARE(rightChoices, QSet<int>({0, 1}));
    }

    void onlyALessonIsSharedAndOnlyOnRequest() {
        QVERIFY(reachesQuestion("hidden1"));
        click("share");
        QVERIFY(!test::LoopbackSocket(m_port).connected);
        press(Qt::Key_Escape);
        share();
        test::HttpStudent student(m_live->url());
        student.join();
        QTRY_VERIFY_WITH_TIMEOUT(student.poll()["stage"].isObject(), kWithinMs);

        m_lessons->leave();
        QTRY_VERIFY_WITH_TIMEOUT(
            m_content->session()->clusterName() == "home" && m_content->session()->history().size() > 0, kWithinMs);
        const QJsonValue update = student.poll();
        QVERIFY(update["screen"]["title"]["en"] == "" && update["stage"].isUndefined());
        QCOMPARE(student.vote(1, 1, 0), 409);
        QVERIFY(item("share"));
        m_live->stop();
        QVERIFY(!test::LoopbackSocket(m_port).connected);
    }

    void phonesTakeAWholeLesson_data() {
        QTest::addColumn<QString>("source");
        QTest::newRow("short") << lessonFile("hidden1");
        if (!qEnvironmentVariableIsSet("RAFTARIUM_LONG")) return;
        for (const char* name : {"partition", "revisions"}) QTest::newRow(name) << name;
    }
    void phonesTakeAWholeLesson() {
        RAFTARIUM_SKIP_WITHOUT(test::hasBrowser(), "needs a Chromium that can start");
        QFETCH(QString, source);
        PhoneBrowser english("en-US"), chinese("zh-CN");
        share();
        english.run("open " + m_live->url());
        QVERIFY(m_lessons->tryOpen(source).ok());
        while (m_lessons->state() != LessonPlayer::Finished && !QTest::currentTestFailed()) {
            QTRY_VERIFY_WITH_TIMEOUT(!m_lessons->preparing() && m_lessons->state() != LessonPlayer::Running,
                                     4 * kWithinMs);
            QVERIFY(m_lessons->state() != LessonPlayer::Failed && english.drawsStage());
            if (m_lessons->state() == LessonPlayer::Asking) {
                voteTwice(english, chinese);
            } else if (m_lessons->state() == LessonPlayer::Task) {
                m_lessons->showSolution();
            } else if (m_lessons->state() == LessonPlayer::Reading) {
                QVERIFY(english.shows("caption", m_lessons->caption()));
                m_lessons->advance();
            }
        }
        QVERIFY(chinese.shows("caption", "本课已结束"));
        const QString score = m_lessons->question()->score();  // both phones voted as the class did
        QVERIFY(!score.isEmpty() && chinese.shows("resultList", "你选了 B"));
        english.run("open " + m_live->url());
        QVERIFY(english.shows("resultList", score) && english.shows("resultList", m_lessons->caption()));
        QVERIFY(english.reaches("document.getElementById('results').offsetHeight > 0"));
        m_lessons->goBack();
        QVERIFY(english.shows("status", "Looking back") && english.shows("caption", m_lessons->caption()));
        const std::string handout = page::sectionsHtml(page::sectionsOf(m_session->views()->captions(), {}), 0, "en");
        QCOMPARE(QString::fromStdString(handout).count("2nd vote: A 0 · B 2"), m_lessons->lessonRow().questions);
        m_live->stop();
        QVERIFY(english.reaches("document.getElementById('results').offsetHeight > 0"));
        for (PhoneBrowser* phone : {&english, &chinese}) QCOMPARE(phone->run("errors"), QJsonValue(""));
    }
};

RAFTARIUM_TEST_CLASS(TestLiveClass)

}  // namespace raftarium::gui

#include "test_live_class.moc"
