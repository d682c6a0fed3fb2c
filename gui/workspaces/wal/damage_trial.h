// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What happens to a member whose log is damaged: a copy of its files gets one other bit, or an end that is cut off, and
// a real node is started on it (control/supervisor/trial_start.h). Its own files stay as they are.
#pragma once

#include "gui/workspaces/wal/record_bytes.h"

#include <QObject>
#include <QPointer>
#include <QtQml/qqmlregistration.h>

#include <atomic>
#include <memory>

namespace raftarium::gui {

class DamageTrial : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::RecordBytes* bytes READ bytes WRITE setBytes NOTIFY changed)
    Q_PROPERTY(Outcome outcome READ outcome NOTIFY changed)
    Q_PROPERTY(QString change READ change NOTIFY changed)    // which byte was changed, and how
    Q_PROPERTY(QString meaning READ meaning NOTIFY changed)  // what the record says now; may be empty
    Q_PROPERTY(QString said READ said NOTIFY changed)        // the copy's own words, or why it could not be tried

public:
    // Nothing tried; the copy is being made and started; it refused to start; it started and cut off a torn end; it
    // started as if nothing were wrong; it could not be tried.
    enum Outcome { None, Running, Refused, Repaired, Unnoticed, Failed };
    Q_ENUM(Outcome)

    using QObject::QObject;
    ~DamageTrial() override;

    RecordBytes* bytes() const { return m_bytes; }
    void setBytes(RecordBytes* bytes);
    Outcome outcome() const { return m_outcome; }
    QString change() const { return m_change; }
    QString meaning() const { return m_meaning; }
    QString said() const { return m_said; }

    // `byte` is one of the shown record, bit 0 the last one of a byte.
    Q_INVOKABLE void flip(int byte, int bit);
    Q_INVOKABLE void cut(int byte);  // the segment ends before this byte
    Q_INVOKABLE void clear();        // also ends a trial that is under way

signals:
    void changed();

private:
    struct Tried;
    void run(std::function<base::Status(const std::string& segment)> damage);
    void take(const Tried& tried);

    QPointer<RecordBytes> m_bytes;
    Outcome m_outcome = None;
    QString m_change, m_meaning, m_said;
    std::shared_ptr<std::atomic<bool>> m_canceled;  // of the newest trial
};

}  // namespace raftarium::gui
