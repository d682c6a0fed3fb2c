// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Recordings in the app: they play while they are read, and know the time of day.
#include "cluster/observe/trace/history_copy.h"
#include "gui/session/models/session.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QDateTime>
#include <QFile>
#include <QTemporaryDir>
#include <QtTest>

using namespace raftarium;
using namespace raftarium::gui;

class TestRecordings : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        observe::History history;
        history.append(testing::synthesize(m_model));
        m_events = history.size();
        auto writer = observe::TraceWriter::create(path(), "lecture", wallNs(), m_model.startNs);
        QVERIFY(writer.ok());
        QVERIFY((*writer)->addMark(m_model.startNs + kSecond, "here").ok());
        observe::HistoryCopy copy(history, std::move(*writer));
        for (bool whole = false; !whole;) {
            const auto step = copy.step(10'000);
            QVERIFY(step.ok());
            whole = *step;
        }
    }

    void playsWhileItIsRead() {
        Session session([this] { return m_nowNs += kSecond; });  // each look at the clock ends a frame's share
        QSignalSpy read(&session, &Session::recordingRead);
        session.startReplay(QStringLiteral("lecture"), reader());
        QVERIFY(session.phase() == Session::Replay);
        QTRY_VERIFY((session.advance(0.001), session.history().size() > 0));
        QVERIFY2(session.history().size() < m_events && read.isEmpty(), "it is shown before all is taken in");
        QVERIFY(session.player()->mode() == Player::Playing);
        QTRY_VERIFY((session.advance(0.001), read.count() == 1));
        QCOMPARE(read[0][0].toString(), QString());
        QCOMPARE(session.readShare(), 1.0);
        QCOMPARE(session.history().size(), m_events);
        QCOMPARE(session.marks()->nameAt(m_model.startNs + kSecond), QStringLiteral("here"));
        QVERIFY(session.player()->beginNs() <= m_model.startNs + kSecond);
        QVERIFY(session.player()->edgeNs() >= m_model.startNs + m_model.durationNs - kSecond);
    }

    // --seek pauses on recordingRead(), so that signal must not come from inside the start of playback.
    void readingDoesNotContinueWhilePlaybackStarts() {
        Session session([this] { return m_nowNs += kSecond; });
        session.startReplay(QStringLiteral("lecture"), reader());
        bool playing = true;
        connect(&session, &Session::readOn, this, [&] {
            playing = playing && (session.history().size() == 0 || session.player()->mode() == Player::Playing);
        });
        QTRY_VERIFY((session.advance(0.001), session.history().size() > 0));
        QVERIFY(playing);
    }

    void knowsTheTimeOfDay() {
        Session session([this] { return m_nowNs += kSecond; });
        QSignalSpy read(&session, &Session::recordingRead);
        session.startReplay(QStringLiteral("lecture"), reader());
        QTRY_VERIFY((session.advance(0), read.count() == 1));
        Player& player = *session.player();
        player.seek(m_model.startNs + 5 * kSecond);
        QCOMPARE(player.dayText(), QStringLiteral("14:03:35"));
        const auto secondsOf = [&](const char* typed) {
            const double time = player.timeOfDay(QLatin1String(typed));
            return time < 0 ? -1.0 : (time - static_cast<double>(m_model.startNs)) / 1e9;
        };
        QCOMPARE(secondsOf("14:03:40"), 10.0);
        QCOMPARE(secondsOf(" 14:03:40 "), 10.0);
        QVERIFY2(secondsOf("14:03") >= 0 && secondsOf("14:03") < 1, "the minute in which it began");
        for (const char* other : {"14:05", "13:00", "25:00", "14:3x", "14", ""}) QCOMPARE(secondsOf(other), -1.0);
    }

    // What came before the damage is there, and the reason is said.
    void aDamagedEndCostsTheEndOnly() {
        QFile file(QString::fromStdString(path()));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QByteArray bytes = file.readAll();
        bytes[bytes.size() - 100] = static_cast<char>(bytes[bytes.size() - 100] ^ 1);
        const std::string damaged = path() + ".damaged";
        QFile other(QString::fromStdString(damaged));
        QVERIFY(other.open(QIODevice::WriteOnly));
        other.write(bytes);
        other.close();
        Session session([this] { return m_nowNs += kSecond; });
        QSignalSpy read(&session, &Session::recordingRead);
        auto opened = observe::TraceReader::open(damaged);
        QVERIFY(opened.ok());
        session.startReplay(QStringLiteral("lecture"), std::move(*opened));
        QTRY_VERIFY((session.advance(0), read.count() == 1));
        QVERIFY2(read[0][0].toString().contains(QStringLiteral("damaged")), qPrintable(read[0][0].toString()));
    }

private:
    static constexpr observe::TimeNs kSecond = 1'000'000'000;
    std::string path() const { return m_directory.filePath(QStringLiteral("lecture.raftrace")).toStdString(); }
    static std::int64_t wallNs() {
        return QDateTime(QDate(2026, 5, 4), QTime(14, 3, 30)).toMSecsSinceEpoch() * 1'000'000;
    }
    std::unique_ptr<observe::TraceReader> reader() const {
        auto opened = observe::TraceReader::open(path());
        return opened.ok() ? std::move(*opened) : nullptr;
    }

    static testing::SyntheticOptions busy() {
        testing::SyntheticOptions model;
        model.putsPerSecond = 100;  // more events than a frame takes in
        return model;
    }

    const testing::SyntheticOptions m_model = busy();
    std::size_t m_events = 0;
    observe::TimeNs m_nowNs = 0;
    QTemporaryDir m_directory;
};

RAFTARIUM_TEST_CLASS(TestRecordings)
#include "test_recordings.moc"
