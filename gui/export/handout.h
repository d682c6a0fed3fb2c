// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Handout exports a folder for a class: the session as a web page, the recording, captioned screenshots of the key
// moments, and the answers. It runs on the GUI thread in small steps and can be canceled.
#pragma once

#include "cluster/observe/trace/caption.h"
#include "cluster/observe/trace/history_copy.h"
#include "gui/models/session.h"

#include <QImage>
#include <QObject>
#include <QPointer>
#include <QQuickItem>
#include <QString>
#include <QVariantList>
#include <QtQml/qqmlregistration.h>

#include <memory>
#include <string>
#include <vector>

namespace raftarium::gui {

class Handout : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session MEMBER m_session NOTIFY sessionChanged)
    Q_PROPERTY(bool busy READ busy NOTIFY progressed)
    Q_PROPERTY(qreal share READ share NOTIFY progressed)  // done, 0..1

public:
    static constexpr int kPicturesMost = 24;

    using QObject::QObject;

    bool busy() const { return m_busy; }
    qreal share() const { return m_share; }

    // Exports into a new folder with this name. `picture` is the item to capture at each key moment. `captions` comes
    // from LessonPlayer::said; if it is empty, the session's own captions or its events are used. `answers` is the
    // answer sheet and may be empty.
    Q_INVOKABLE void make(QQuickItem* picture, const QString& folder, bool withValues, const QVariantList& captions,
                          const QString& answers);
    Q_INVOKABLE void cancel();  // what is written stays

signals:
    void sessionChanged();
    void progressed();
    void saved(const QString& path);
    void failed(const QString& text);

private:
    struct Moment {
        observe::TimeNs atNs = 0;
        QString sentence;
        observe::ViewChoice view{};
    };
    void begin(std::unique_ptr<observe::TraceWriter> writer);
    void copyOn();
    void takeMoments();
    base::Status writePage();
    void takeNext();
    void take(const QImage& picture);
    base::Status write(const QString& name, const QByteArray& bytes) const;
    void end(const base::Status& status);
    void progress(qreal share);

    QPointer<Session> m_session;
    QPointer<QQuickItem> m_picture;
    QString m_folder;
    bool m_busy = false, m_withValues = false;
    qreal m_share = 0;
    std::vector<observe::Caption> m_captions;
    std::unique_ptr<observe::HistoryCopy> m_copy;
    std::string m_recording;  // for the page; the file is written first
    bool m_forPage = false;
    std::vector<Moment> m_moments;
    std::size_t m_next = 0;
    observe::TimeNs m_backNs = 0;  // the playhead position to restore; 0 for live
};

}  // namespace raftarium::gui
