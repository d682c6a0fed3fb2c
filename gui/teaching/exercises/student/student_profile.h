// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StudentProfile remembers the student's name, finished exercises and puzzle moves between runs of the app.
#pragma once

#include <QSettings>
#include <QStringList>

#include <memory>

namespace raftarium::gui {

class StudentProfile {
public:
    explicit StudentProfile(std::unique_ptr<QSettings> store);  // if `store` is null, nothing is saved

    const QString& name() const { return m_name; }
    void setName(const QString& name);
    const QStringList& completed() const { return m_completed; }
    void addCompleted(const QString& exercise);
    QStringList moves(const QString& puzzle) const;
    void setMoves(const QString& puzzle, const QStringList& lines);

    // The recording of an unsaved attempt that was still open when the app quit.
    void setUnsavedRecording(const QString& file);
    QString takeUnsavedRecording();

private:
    const std::unique_ptr<QSettings> m_store;
    QString m_name;
    QStringList m_completed;
};

}  // namespace raftarium::gui
