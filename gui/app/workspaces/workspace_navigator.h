// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WorkspaceNavigator decides which workspace the window shows, follows cross-links between workspaces, and remembers
// the way back.
#pragma once

#include "gui/session/models/session_model.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

class WorkspaceNavigator : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString current READ current WRITE show NOTIFY changed)  // one of names()
    Q_PROPERTY(bool canGoBack READ canGoBack NOTIFY changed)
    // Lessons and Break Raft keep the window in the Cluster workspace.
    Q_PROPERTY(bool locked READ locked WRITE setLocked NOTIFY lockedChanged)

public:
    using SessionModel::SessionModel;
    static QStringList names();

    QString current() const { return m_current; }
    bool canGoBack() const { return !m_history.empty(); }
    bool locked() const { return m_locked; }
    void setLocked(bool locked);

    Q_INVOKABLE void show(const QString& name);
    Q_INVOKABLE void followLink(int link);  // a position in CrossLinks::chips()
    Q_INVOKABLE void goBack();              // restores the workspace and the selection

signals:
    void changed();
    void lockedChanged();

private:
    void followSession() override;
    struct Position {
        QString workspace;
        observe::Subject selection;
        QString node;
    };

    Position position() const;
    void jump(const QString& name, Position from);
    void switchTo(const QString& name);
    void showOpenedFiles();
    void showDeadMember();
    void checkPhase();

    QString m_current = QStringLiteral("cluster");
    std::vector<Position> m_history;
    Session::Phase m_phase = Session::Empty;
    bool m_locked = false;
    bool m_isDefault = false;  // nobody has asked for a workspace since the files were opened
};

}  // namespace raftarium::gui
