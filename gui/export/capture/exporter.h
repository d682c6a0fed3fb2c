// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What can be taken out of the window: a picture, a drawing, a stretch of time as pictures or a film, the recording.
// One at a time. GUI thread; long work goes on in small parts, and can be cancelled.
#pragma once

#include "cluster/observe/trace/history_copy.h"
#include "gui/export/capture/film_writer.h"
#include "gui/session/models/session.h"

#include <QObject>
#include <QPointer>
#include <QQuickItem>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <memory>

namespace raftarium::gui {

class Exporter : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session MEMBER m_session NOTIFY sessionChanged)
    Q_PROPERTY(bool busy READ busy NOTIFY progressed)
    Q_PROPERTY(qreal share READ share NOTIFY progressed)  // done, 0..1
    Q_PROPERTY(bool canFilm READ canFilm CONSTANT)

public:
    static constexpr int kFramesPerSecond = 30;

    using QObject::QObject;

    bool busy() const { return m_copy || m_film; }
    qreal share() const { return m_share; }
    bool canFilm() const { return FilmWriter::canFilm(); }

    // A free name in the folder of pictures: "…/raftarium-demo-00-41.820.png". Without an ending it is a folder's.
    Q_INVOKABLE QString suggest(const QString& ending) const;
    // PNG, `times` (1 to 4) as large as on the screen.
    Q_INVOKABLE void picture(QQuickItem* item, const QString& path, int times);
    // SVG, with texts as texts.
    Q_INVOKABLE void drawing(QQuickItem* item, const QString& path);
    // From the playhead on, `seconds` of the cluster's time, each shown for 1/`speed` of it. The view is paused, and
    // stands at the end of the stretch afterwards.
    Q_INVOKABLE void film(QQuickItem* item, const QString& path, qreal seconds, qreal speed, int times);
    Q_INVOKABLE void recording(const QString& path, bool withValues);
    Q_INVOKABLE void cancel();  // what is not whole is deleted

signals:
    void sessionChanged();
    void progressed();
    void saved(const QString& path);
    void failed(const QString& text);

private:
    struct Stretch {
        QPointer<QQuickItem> item;
        int times = 1, next = 0, count = 0;
        observe::TimeNs beginNs = 0, stepNs = 0;
    };
    const QString& writtenTo(const QString& typed);
    void beginCapture(qreal speed);  // see Player::setExportSpeed()
    void endCapture();
    void filmNext();
    void copyOn();
    void end(const base::Status& status);
    void progress(qreal share);

    QPointer<Session> m_session;
    QString m_path;
    qreal m_share = 0;
    std::unique_ptr<observe::HistoryCopy> m_copy;
    std::unique_ptr<FilmWriter> m_film;
    Stretch m_stretch;
};

}  // namespace raftarium::gui
