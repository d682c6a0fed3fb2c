// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One member as the pictures draw it, for lists and headings: as large as the item.
#pragma once

#include "cluster/common/telemetry/causes.h"
#include "gui/kit/theme/shape_item.h"

#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class MemberSign : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString role MEMBER m_role NOTIFY changed)    // "leader", see gui/session/models/text/role_text.h
    Q_PROPERTY(int process MEMBER m_process NOTIFY changed)  // an observe::ProcessState, or NodeProcess.State in QML
    Q_PROPERTY(double term MEMBER m_term NOTIFY changed)
    Q_PROPERTY(bool known MEMBER m_known NOTIFY changed)  // false: its last known state
    Q_PROPERTY(bool named MEMBER m_named NOTIFY changed)  // a name is written on it

public:
    explicit MemberSign(QQuickItem* parent = nullptr);

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    QString m_role = QStringLiteral("follower");
    int m_process = static_cast<int>(telemetry::ProcessState::running);
    double m_term = 0;
    bool m_known = true;
    bool m_named = false;
};

}  // namespace raftarium::gui
