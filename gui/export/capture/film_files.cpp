// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which kind of film a name asks for, and those that are a folder of pictures or made by ffmpeg.
#include "gui/export/capture/film_writer.h"
#include "gui/export/capture/moving_picture.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>

namespace raftarium::gui {

base::Error cannotWrite(const QString& path) {
    return base::sayError(
        base::Errc::ioError,
        {RAFTARIUM_TEXT("Export", "Cannot write {0}. Check that the folder exists."), {path.toStdString()}});
}

namespace {

constexpr int kPatienceMs = 30'000;  // for ffmpeg to take one picture

class Folder final : public FilmWriter {
public:
    explicit Folder(const QString& path) : m_folder(path) {}

    base::Status add(const QImage& image) override {
        const QString file = m_folder.filePath(QStringLiteral("%1.png").arg(++m_count, 5, 10, QLatin1Char('0')));
        return image.save(file) ? base::Status{} : cannotWrite(file);
    }
    void finish(Done done) override { done({}); }

private:
    const QDir m_folder;
    int m_count = 0;
};

class Film final : public FilmWriter {
public:
    Film(const QString& path, int framesPerSecond) : m_path(path), m_framesPerSecond(framesPerSecond) {}
    ~Film() override {
        m_ffmpeg.disconnect();
        if (m_whole) return;
        m_ffmpeg.kill();
        m_ffmpeg.waitForFinished(kPatienceMs);
        QFile::remove(m_path);
    }

    base::Status add(const QImage& image) override {
        if (m_ffmpeg.state() == QProcess::NotRunning) {
            start(image.size());
            if (!m_ffmpeg.waitForStarted()) return failed();
        }
        const QImage plain = image.convertToFormat(QImage::Format_RGBX8888);
        for (int y = 0; y < plain.height(); ++y)
            m_ffmpeg.write(reinterpret_cast<const char*>(plain.constScanLine(y)), qint64{4} * plain.width());
        while (m_ffmpeg.bytesToWrite() > 0)
            if (!m_ffmpeg.waitForBytesWritten(kPatienceMs)) return failed();
        return {};
    }
    void finish(Done done) override {
        QObject::connect(&m_ffmpeg, &QProcess::finished, &m_ffmpeg, [this, done](int code) {
            m_whole = code == 0;
            done(m_whole ? base::Status{} : failed());
        });
        m_ffmpeg.closeWriteChannel();
    }

private:
    void start(QSize size) {
        // Most players want the common colour format, which has even sizes.
        m_ffmpeg.start(
            QStringLiteral("ffmpeg"),
            {QStringLiteral("-y"), QStringLiteral("-loglevel"), QStringLiteral("error"), QStringLiteral("-f"),
             QStringLiteral("rawvideo"), QStringLiteral("-pix_fmt"), QStringLiteral("rgb0"), QStringLiteral("-s"),
             QStringLiteral("%1x%2").arg(size.width()).arg(size.height()), QStringLiteral("-r"),
             QString::number(m_framesPerSecond), QStringLiteral("-i"), QStringLiteral("-"), QStringLiteral("-vf"),
             QStringLiteral("crop=trunc(iw/2)*2:trunc(ih/2)*2"), QStringLiteral("-pix_fmt"), QStringLiteral("yuv420p"),
             m_path});
    }
    base::Error failed() {
        const QByteArray said = m_ffmpeg.readAllStandardError().trimmed();
        return base::sayError(
            base::Errc::ioError,
            {RAFTARIUM_TEXT("Export", "ffmpeg could not create {0}: {1}"),
             {m_path.toStdString(), said.isEmpty() ? m_ffmpeg.errorString().toStdString() : said.toStdString()}});
    }

    const QString m_path;
    const int m_framesPerSecond;
    QProcess m_ffmpeg;
    bool m_whole = false;
};

// The ending of a file's name: a few letters, and perhaps digits after them.
QString endingOf(const QString& path) {
    const QString ending = QFileInfo(path).suffix().toLower();
    return !ending.isEmpty() && ending.size() <= 5 && ending.front().isLetter() ? ending : QString();
}

}  // namespace

bool FilmWriter::canFilm() { return !QStandardPaths::findExecutable(QStringLiteral("ffmpeg")).isEmpty(); }

base::Result<std::unique_ptr<FilmWriter>> FilmWriter::create(const QString& path, int framesPerSecond) {
    const QString ending = endingOf(path);
    if (ending.isEmpty()) {
        if (!QDir().mkpath(path)) return cannotWrite(path);
        return std::unique_ptr<FilmWriter>(std::make_unique<Folder>(path));
    }
    if (ending == QLatin1String("webp")) return createMovingPicture(path, framesPerSecond);
    if (!canFilm())
        return base::sayError(
            base::Errc::notFound,
            {RAFTARIUM_TEXT("Export",
                            "This video format requires ffmpeg, which is not installed. Use a file name ending in "
                            ".webp to export an animation that plays in browsers and slides."),
             {}});
    return std::unique_ptr<FilmWriter>(std::make_unique<Film>(path, framesPerSecond));
}

}  // namespace raftarium::gui
