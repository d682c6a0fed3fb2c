// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FileSaver saves a submission or a table of grades in the background. It replaces a file only after the user has
// agreed, and a failed save leaves the existing file unchanged.
#pragma once

#include "cluster/common/base/result.h"
#include "gui/session/models/latest_task.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <functional>
#include <string>

namespace raftarium::gui {

class FileSaver : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the exercise runner or the grade book")
    Q_PROPERTY(bool busy READ busy NOTIFY changed)
    Q_PROPERTY(QString path READ path NOTIFY changed)    // the last path that was tried, or a suggestion
    Q_PROPERTY(bool saved READ saved NOTIFY changed)     // the last save succeeded
    Q_PROPERTY(QString error READ error NOTIFY changed)  // why the last save failed

public:
    // Returns the bytes to write to `path`, or why they must not be written there. It runs on a pool thread.
    using Content = std::function<base::Result<std::string>(const QString& path)>;

    // `snapshot` is called on the GUI thread at the start of each save.
    explicit FileSaver(std::function<Content()> snapshot) : m_snapshot(std::move(snapshot)) {}

    // Forgets earlier saves, and suggests a file with this name in the user's Documents folder.
    void reset(const QString& fileName);
    Q_INVOKABLE void save(const QString& path, bool replace);

    bool busy() const { return m_busy; }
    const QString& path() const { return m_path; }
    bool saved() const { return m_saved; }
    const QString& error() const { return m_error; }

signals:
    void changed();
    void fileExists();  // nothing was written to path(); call save() again to replace the file

private:
    struct Outcome {
        bool exists = false;
        QString error;
    };
    static Outcome write(const Content& content, const QString& path, bool replace);

    const std::function<Content()> m_snapshot;
    QString m_path, m_error;
    bool m_busy = false, m_saved = false;
    LatestTask m_save;
};

}  // namespace raftarium::gui
