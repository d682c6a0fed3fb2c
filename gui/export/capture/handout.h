// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Handout exports a folder for a class: the session as a web page, the recording, captioned pictures of the key
// moments, and the answers. It runs on the GUI thread in small steps, leaves the window as it is, and can be canceled.
#pragma once

#include "cluster/observe/trace/trace_file.h"
#include "gui/session/models/session.h"

#include <QObject>
#include <QPointer>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <memory>

namespace raftarium::gui {

class Handout : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session MEMBER m_session NOTIFY sessionChanged)
    Q_PROPERTY(bool busy READ busy NOTIFY progressed)
    Q_PROPERTY(qreal share READ share NOTIFY progressed)  // done, 0..1

public:
    explicit Handout(QObject* parent = nullptr);
    ~Handout() override;

    bool busy() const { return m_job != nullptr; }
    qreal share() const { return m_share; }

    // Returns a path that does not exist yet, named after today's date and the lesson or the cluster.
    Q_INVOKABLE QString suggestFolder() const;
    // Exports into this folder, which must be new or empty. The captions come from the session's ViewControl; without
    // any, its main events are used. `answers` is the answer sheet of the class, which follows the answer key.
    Q_INVOKABLE void make(const QString& folder, bool withValues, const QString& answers);
    Q_INVOKABLE void cancel();  // what is written stays

signals:
    void sessionChanged();
    void progressed();
    void saved(const QString& path);
    void failed(const QString& text);

private:
    struct Job;
    using Step = base::Status (Handout::*)();

    base::Status start(const QString& answers);
    base::Status beginCopy(std::unique_ptr<observe::TraceWriter> writer);
    base::Status copyToFile();
    base::Status copyToMemory();
    base::Status load();
    base::Status writePage();
    base::Status writePicture();
    // Reports this progress and runs `step` on a later turn of the event loop.
    base::Status continueWith(Step step, qreal share);
    base::Status write(const QString& name, const QByteArray& bytes) const;
    void end(const base::Status& status);
    void progress(qreal share);

    QPointer<Session> m_session;
    QString m_folder;
    qreal m_share = 0;
    std::shared_ptr<Job> m_job;  // pending steps hold it weakly, so they do nothing after cancel()
};

}  // namespace raftarium::gui
