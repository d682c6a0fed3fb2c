// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/capture/exporter.h"

#include "cluster/observe/trace/without_values.h"
#include "gui/export/capture/grab_image.h"
#include "gui/export/capture/scene_painter.h"
#include "gui/export/capture/session_recording.h"
#include "gui/session/models/run_later.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"

#include <QFile>
#include <QFileInfo>
#include <QImageWriter>
#include <QPainter>
#include <QSaveFile>
#include <QSvgGenerator>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

constexpr std::size_t kEventsAPart = 20'000;

// Draws pending changes now, because an SVG is painted from the shapes of the latest frame.
void polishScene(QQuickItem& item) {
    if (!item.isVisible()) return;
    item.ensurePolished();
    for (QQuickItem* child : item.childItems()) polishScene(*child);
}

}  // namespace

QString Exporter::suggest(const QString& ending) const {
    QString name = QStringLiteral("raftarium");
    if (m_session) {
        name += QLatin1Char('-') + m_session->clusterName() + QLatin1Char('-') + m_session->player()->clockText();
        name.replace(QLatin1Char(':'), QLatin1Char('-'));
        name.replace(QLatin1Char('.'), QLatin1Char('-'));  // what follows a dot is the kind of a file
    }
    const QString tail = ending.isEmpty() ? QString() : QLatin1Char('.') + ending;
    QString path = offeredPicture(name + tail);
    for (int number = 2; QFile::exists(path); ++number)
        path = offeredPicture(QStringLiteral("%1-%2%3").arg(name).arg(number).arg(tail));
    return path;
}

const QString& Exporter::writtenTo(const QString& typed) {
    m_path = pathOfTyped(typed);
    makeOfferedFolder(m_path);
    return m_path;
}

void Exporter::beginCapture(qreal speed) {
    if (m_session) m_session->player()->setExportSpeed(speed);
}

void Exporter::endCapture() {
    if (!m_session) return;
    m_session->player()->setExportSpeed(std::nullopt);
    m_session->views()->restore();
}

void Exporter::picture(QQuickItem* item, const QString& typed, int times) {
    if (!item || busy()) return;
    const bool known =
        QImageWriter::supportedImageFormats().contains(QFileInfo(typed.trimmed()).suffix().toLower().toLatin1());
    const QString path = writtenTo(known ? typed : typed.trimmed() + QStringLiteral(".png"));
    beginCapture(0);
    grabImage(*item, times, *this, [this, path](const QImage& image) {
        end(!image.isNull() && image.save(path) ? base::Status{} : cannotWrite(path));
    });
}

void Exporter::drawing(QQuickItem* item, const QString& typed) {
    if (!item || busy()) return;
    const QString path = writtenTo(typed);
    QSaveFile file(path);
    file.setDirectWriteFallback(true);
    if (!file.open(QIODevice::WriteOnly)) return end(cannotWrite(path));
    beginCapture(0);
    polishScene(*item);
    QSvgGenerator svg;
    svg.setOutputDevice(&file);
    svg.setSize(QSizeF(item->width(), item->height()).toSize());
    svg.setViewBox(QRectF(0, 0, item->width(), item->height()));
    svg.setTitle(m_session ? m_session->clusterName() : QString());
    {
        QPainter painter(&svg);
        paintScene(*item, painter);
    }
    end(file.commit() ? base::Status{} : cannotWrite(path));
}

void Exporter::film(QQuickItem* item, const QString& typed, qreal seconds, qreal speed, int times) {
    if (!item || !m_session || busy() || !(seconds > 0) || !(speed > 0)) return;
    const QString path = writtenTo(typed);
    auto writer = FilmWriter::create(path, kFramesPerSecond);
    if (!writer.ok()) return end(writer.error());
    m_film = std::move(*writer);
    Player& player = *m_session->player();
    player.pause();
    m_session->views()->save();
    beginCapture(speed);
    const qreal lasts = std::min(seconds, static_cast<qreal>(player.edgeNs() - player.atNs()) / 1e9);
    m_stretch = {item,
                 times,
                 0,
                 std::max(1, static_cast<int>(std::ceil(lasts / speed * kFramesPerSecond))),
                 player.atNs(),
                 static_cast<observe::TimeNs>(speed * 1e9 / kFramesPerSecond)};
    progress(0);
    filmNext();
}

void Exporter::filmNext() {
    if (!m_film) return;
    if (!m_stretch.item || !m_session) return cancel();
    if (m_stretch.next == m_stretch.count) {
        m_film->finish([this](const base::Status& status) {
            // Not inside the writer, which goes now.
            runLater(*this, [this, status] { end(status); });
        });
        return;
    }
    m_session->player()->seek(m_stretch.beginNs + m_stretch.next * m_stretch.stepNs);
    grabImage(*m_stretch.item, m_stretch.times, *this, [this](const QImage& image) {
        if (!m_film) return;
        const base::Status added = image.isNull() ? cannotWrite(m_path) : m_film->add(image);
        if (!added.ok()) return end(added);
        progress(static_cast<qreal>(++m_stretch.next) / m_stretch.count);
        filmNext();
    });
}

void Exporter::recording(const QString& typed, bool withValues) {
    if (!m_session || busy()) return;
    const QString path = writtenTo(typed);
    auto writer = createRecording(*m_session, path);
    if (!writer.ok()) return end(writer.error());
    if (!withValues) *writer = observe::withoutValues(std::move(*writer));
    if (const base::Status added = addMarks(**writer, *m_session); !added.ok()) return end(added);
    m_copy = std::make_unique<observe::HistoryCopy>(m_session->history(), std::move(*writer));
    // The history goes with the cluster that was open.
    connect(m_session, &Session::phaseChanged, this, &Exporter::cancel, Qt::UniqueConnection);
    progress(0);
    copyOn();
}

void Exporter::copyOn() {
    if (!m_copy) return;
    const auto whole = m_copy->step(kEventsAPart);
    if (!whole.ok()) return end(whole.error());
    if (*whole) return end({});
    progress(m_copy->share());
    runLater(*this, [this] { copyOn(); });
}

void Exporter::cancel() {
    if (!busy()) return;
    const bool isRecording = m_copy != nullptr;
    m_copy.reset();
    m_film.reset();
    endCapture();
    if (isRecording) QFile::remove(m_path);
    progress(0);
}

void Exporter::end(const base::Status& status) {
    m_copy.reset();
    m_film.reset();
    endCapture();
    progress(status.ok() ? 1 : 0);
    if (status.ok())
        emit saved(m_path);
    else
        emit failed(say(status.error()));
}

void Exporter::progress(qreal share) {
    m_share = share;
    emit progressed();
}

}  // namespace raftarium::gui
