// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The selected log entry in full: what it asks for, how far it has come, and why it is not committed. GUI thread.
#pragma once

#include "gui/session/models/session_model.h"

#include <QElapsedTimer>
#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <optional>

namespace raftarium::gui {

class EntryView : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool any READ any NOTIFY changed)
    Q_PROPERTY(double index READ index NOTIFY changed)
    Q_PROPERTY(double term READ term NOTIFY changed)
    Q_PROPERTY(QString text READ text NOTIFY changed)
    Q_PROPERTY(double bytes READ bytes NOTIFY changed)
    Q_PROPERTY(bool committed READ committed NOTIFY changed)
    Q_PROPERTY(QString progress READ progress NOTIFY changed)  // how many members have it on disk
    Q_PROPERTY(QString why READ why NOTIFY changed)            // it is not committed; empty if it is

public:
    using SessionModel::SessionModel;
    bool any() const { return m_entry.has_value(); }
    double index() const { return m_entry ? static_cast<double>(m_entry->index) : 0; }
    double term() const { return m_entry ? static_cast<double>(m_entry->term) : 0; }
    QString text() const { return m_shown.text; }
    double bytes() const { return m_shown.bytes; }
    bool committed() const { return m_shown.committed; }
    QString progress() const { return m_shown.progress; }
    QString why() const { return m_shown.why; }

signals:
    void changed();

private:
    void followSession() override;
    void followActive() override;
    struct Shown {
        QString text, progress, why;
        double bytes = 0;
        bool committed = false;
        friend bool operator==(const Shown&, const Shown&) = default;
    };
    void follow();  // the selection of the window
    void frame();
    void refresh();
    Shown shownAt(const observe::ClusterState& view) const;

    std::optional<observe::EntryRef> m_entry;
    Shown m_shown;
    std::uint64_t m_seen = 0;
    QElapsedTimer m_shownAt;
};

}  // namespace raftarium::gui
