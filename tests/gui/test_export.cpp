// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is taken out of the window, from the whole window on a model cluster: a picture, a drawing whose texts are
// texts, a stretch of time, the recording.
#include "cluster/common/base/clock.h"
#include "cluster/observe/trace/trace_file.h"
#include "gui/export/capture/exporter.h"
#include "gui/export/capture/handout.h"
#include "tests/gui/fake_cluster.h"
#include "tests/gui/scene.h"
#include "tests/gui/session_window.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QImage>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <webp/mux.h>

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;
using observe::TimeNs;

namespace {

// Of a moving picture, as the library reads it that browsers read it with; 0: it is none.
int framesOf(const QString& path, QSize& size) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return 0;
    const QByteArray bytes = file.readAll();
    const WebPData data{reinterpret_cast<const uint8_t*>(bytes.constData()), static_cast<std::size_t>(bytes.size())};
    WebPMux* picture = WebPMuxCreate(&data, 0);
    int frames = 0;
    if (picture) {
        WebPMuxNumChunks(picture, WEBP_CHUNK_ANMF, &frames);
        WebPMuxGetCanvasSize(picture, &size.rwidth(), &size.rheight());
    }
    WebPMuxDelete(picture);
    return frames;
}

}  // namespace

class TestExport : public QObject {
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void pictureOfAnySize();
    void drawingHasTexts();
    void stretchOfTime_data();
    void stretchOfTime();
    void movingPicture();
    void recordingOpensAgain();
    void whatAClassTakesHome();
    void saysWhatCannotBeWritten();

private:
    QString path(const char* name) const { return m_folder->filePath(QLatin1String(name)); }
    QQuickItem* scene() const { return m_window->window()->contentItem(); }

    testing::SyntheticOptions m_model;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<ClusterOpener> m_opener;
    std::unique_ptr<SessionWindow> m_window;
    std::unique_ptr<Exporter> m_exporter;
};

void TestExport::init() {
    m_folder = std::make_unique<QTemporaryDir>();
    m_session = std::make_unique<Session>([] { return TimeNs{0}; });
    m_opener = std::make_unique<ClusterOpener>();
    m_window = std::make_unique<SessionWindow>(m_session.get(), m_opener.get(), QSize(1000, 700));
    QVERIFY(m_window->window());
    QVERIFY(QTest::qWaitForWindowExposed(m_window->window()));
    m_session->startReplay(QStringLiteral("model"), testing::synthesize(m_model));
    m_session->player()->pause();
    m_session->player()->seek(m_model.startNs + 5 * kSecond);
    m_exporter = std::make_unique<Exporter>();
    m_exporter->setProperty("session", QVariant::fromValue(m_session.get()));
}

void TestExport::cleanup() {
    m_exporter.reset();
    m_window.reset();
    m_session.reset();
}

void TestExport::pictureOfAnySize() {
    QSignalSpy saved(m_exporter.get(), &Exporter::saved);
    m_exporter->picture(scene(), path("a.png"), 2);
    QTRY_COMPARE_WITH_TIMEOUT(saved.count(), 1, kWithinMs);
    QCOMPARE(QImage(path("a.png")).size(), QSize(2000, 1400));
}

void TestExport::drawingHasTexts() {
    QSignalSpy saved(m_exporter.get(), &Exporter::saved);
    QVERIFY(!m_window->window()->grabWindow().isNull());
    m_exporter->drawing(scene(), path("a.svg"));
    QCOMPARE(saved.count(), 1);
    QFile file(path("a.svg"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray svg = file.readAll();
    for (const char* text : {">n1", ">n5", ">Cluster"}) QVERIFY2(svg.contains(text), text);
    QVERIFY2(svg.count("<path") + svg.count("<circle") + svg.count("<ellipse") > 20, "the picture's shapes");
}

void TestExport::stretchOfTime_data() {
    QTest::addColumn<QString>("name");
    QTest::newRow("pictures") << QStringLiteral("frames");
    QTest::newRow("film") << QStringLiteral("a.mp4");
}

void TestExport::stretchOfTime() {
    QFETCH(QString, name);
    QSignalSpy saved(m_exporter.get(), &Exporter::saved), failed(m_exporter.get(), &Exporter::failed);
    const QString target = m_folder->filePath(name);
    m_exporter->film(scene(), target, 0.2, 1, 1);
    if (name.contains(QLatin1Char('.')) && !m_exporter->canFilm()) {
        QCOMPARE(failed.count(), 1);
        QVERIFY(failed[0][0].toString().contains(QStringLiteral("ffmpeg")));
        return;
    }
    QTRY_COMPARE_WITH_TIMEOUT(saved.count(), 1, kWithinMs);
    QVERIFY(m_session->player()->atNs() > m_model.startNs + 5 * kSecond);
    if (name.contains(QLatin1Char('.'))) {
        QVERIFY(QFile(target).size() > 1000);
        return;
    }
    const QStringList files = QDir(target).entryList(QDir::Files, QDir::Name);
    QCOMPARE(files.size(), 6);
    QVERIFY2(QImage(QDir(target).filePath(files.first())) != QImage(QDir(target).filePath(files.last())),
             "time passes in it");
}

// It needs no program, and its offered name is one that works.
void TestExport::movingPicture() {
    QVERIFY2(QFileInfo(m_exporter->suggest(QString())).suffix().isEmpty(), "an offered folder is no film");
    QSignalSpy saved(m_exporter.get(), &Exporter::saved);
    m_exporter->film(scene(), path("a.webp"), 0.2, 1, 1);
    QTRY_COMPARE_WITH_TIMEOUT(saved.count(), 1, kWithinMs);
    QSize size;
    QVERIFY(framesOf(path("a.webp"), size) > 1);
    QCOMPARE(size, QSize(1000, 700));
}

void TestExport::recordingOpensAgain() {
    QSignalSpy saved(m_exporter.get(), &Exporter::saved);
    m_exporter->recording(path("a.raftrace"), true);
    QTRY_COMPARE_WITH_TIMEOUT(saved.count(), 1, kWithinMs);
    const auto read = observe::readTrace(path("a.raftrace").toStdString());
    QVERIFY(read.ok());
    QCOMPARE(read->events.size(), m_session->history().size());
    QCOMPARE(read->cluster, std::string("model"));
}

void TestExport::whatAClassTakesHome() {
    Handout handOut;
    handOut.setProperty("session", QVariant::fromValue(m_session.get()));
    QSignalSpy saved(&handOut, &Handout::saved), failed(&handOut, &Handout::failed);
    observe::Caption caption;
    caption.atNs = m_model.startNs + 3 * kSecond;
    caption.text = {"A leader was elected.", "选出了领导者。"};
    caption.lesson = "../election";
    observe::Caption answer = caption;
    answer.askedNs = caption.atNs + 1;
    answer.atNs = caption.atNs + 2;
    answer.question.en = "Who leads?";
    answer.choices = {{"Nobody", ""}, {"One node", ""}};
    answer.right = 2;
    answer.view.view = "logs";
    m_session->views()->setCaptions({caption, answer});
    QCOMPARE(QFileInfo(handOut.suggestFolder()).fileName().remove(QRegularExpression("\\d")), "raftarium----election");
    handOut.make(path("home"), false, {});
    QTRY_VERIFY_WITH_TIMEOUT(saved.count() + failed.count() == 1, kWithinMs);
    QVERIFY2(failed.isEmpty(), qPrintable(failed.isEmpty() ? QString() : failed[0][0].toString()));
    const QDir home(path("home"));
    QCOMPARE(home.entryList({"*.txt", "*.html", "*.raftrace"}, QDir::Files, QDir::Name),
             QStringList({"answers.txt", "recording.raftrace", "session.html"}));
    QCOMPARE(QFile::permissions(home.filePath("recording.raftrace")), QFile::permissions(home.filePath("answers.txt")));
    const QStringList pictures = home.entryList({"*.png"}, QDir::Files);
    QCOMPARE(pictures.size(), 2);
    const QImage ring(home.filePath(pictures.front())), logs(home.filePath(pictures.back()));
    QVERIFY(logs.height() > ring.height());  // the question and its choices
    const auto drawingOf = [](const QImage& image) {
        return image.copy(0, image.height() - 1000, image.width(), 1000);
    };
    QVERIFY(drawingOf(ring) != drawingOf(logs));
    const auto textOf = [&home](const char* name) {
        QFile file(home.filePath(name));
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    };
    QVERIFY(textOf("answers.txt").startsWith("1. Who leads?\n   A.  Nobody\n   B.  One node  ✓\n"));
    QCOMPARE(textOf("session.html").count("<figure class=\"wide\"><svg"), 2);
    handOut.make(path("home"), false, {});
    QCOMPARE(failed.count(), 1);  // the folder is not empty
    m_session->views()->setCaptions({});
    const auto again = observe::TraceReader::open(home.filePath("recording.raftrace").toStdString());
    QVERIFY2(again.ok(), again ? "" : again.error().text.c_str());
}

void TestExport::saysWhatCannotBeWritten() {
    QSignalSpy failed(m_exporter.get(), &Exporter::failed);
    const QString nowhere = QStringLiteral("/proc/nowhere/a");
    m_exporter->drawing(scene(), nowhere);
    m_exporter->film(scene(), nowhere, 1, 1, 1);
    m_exporter->recording(nowhere, true);
    QCOMPARE(failed.count(), 3);
    for (const auto& said : failed) QVERIFY2(said[0].toString().contains(nowhere), qPrintable(said[0].toString()));
    QVERIFY(!m_exporter->busy());
}

RAFTARIUM_TEST_CLASS(TestExport)
#include "test_export.moc"
