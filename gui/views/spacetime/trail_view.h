// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The selected write, as PutTrail.qml lists it: six instants, their times, and where the time went. Follows the
// session's selection; while the write is still under way, the history as well.
#pragma once

#include "cluster/observe/causes/election_trail.h"
#include "cluster/observe/causes/put_trail.h"
#include "gui/session/models/session_model.h"

#include <QObject>
#include <QVariantList>
#include <QtQml/qqmlregistration.h>

#include <optional>

namespace raftarium::gui {

class TrailView : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool held MEMBER m_held NOTIFY heldChanged)  // keeps what it shows when the selection changes
    Q_PROPERTY(bool known READ known NOTIFY changed)        // the selection is a write or an election, or a step of one
    Q_PROPERTY(QString heading READ heading NOTIFY changed)
    Q_PROPERTY(QString title READ title NOTIFY changed)  // "put x = 5"
    Q_PROPERTY(QString place READ place NOTIFY changed)  // its term, index and revision
    // Six rows, always: number, name, text, at (since the first), share (since the one before), known, ns.
    Q_PROPERTY(QVariantList steps READ steps NOTIFY changed)
    // The bar: name, share (0 to 1), time; the parts of the whole in order.
    Q_PROPERTY(QVariantList parts READ parts NOTIFY changed)
    Q_PROPERTY(QString whole READ whole NOTIFY changed)
    Q_PROPERTY(QString way READ way NOTIFY changed)                 // to the member that made the majority, and back
    Q_PROPERTY(int hovered MEMBER m_hovered NOTIFY hoveredChanged)  // the row under the pointer, in list or picture; -1

public:
    using SessionModel::SessionModel;

    bool known() const { return m_write || m_election; }
    bool isWrite() const { return m_write.has_value(); }
    const std::vector<observe::TrailInstant>& instants() const;  // in the order of time
    QString heading() const;
    QString title() const;
    QString place() const;
    QVariantList steps() const;
    QVariantList parts() const;
    QString whole() const;
    QString way() const;
    int hovered() const { return m_hovered; }
    Q_INVOKABLE void go(int row);                             // the playhead to the instant of this row
    Q_INVOKABLE void take(raftarium::gui::TrailView* other);  // shows the same, from now on whatever is selected

signals:
    void heldChanged();
    void changed();
    void hoveredChanged();

private:
    void followSession() override;
    void find();
    observe::TimeNs wholeNs() const;
    QString nameOfStep(int row) const;
    QString textOf(const observe::TrailInstant* instant, int row) const;
    QString writeText(const observe::TrailInstant& instant) const;
    QString electionText(const observe::TrailInstant& instant) const;
    QString nameOf(observe::NodeId id) const;

    std::optional<observe::PutTrail> m_write;
    std::optional<observe::ElectionTrail> m_election;
    bool m_held = false;
    int m_hovered = -1;
};

}  // namespace raftarium::gui
