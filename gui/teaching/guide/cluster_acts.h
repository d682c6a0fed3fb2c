// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// All that can be done to the running cluster right now, as sentences for the command palette. What the members' state
// forbids (control/engine.h) and what makes no sense for a member's role is left out. GUI thread.
#pragma once

#include "cluster/control/action/action.h"
#include "gui/session/models/session.h"

#include <QObject>
#include <QString>
#include <QVariant>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

class ClusterActs : public QObject {
    Q_OBJECT
    QML_ELEMENT

public:
    using QObject::QObject;

    // {title, command, node, asks}. `node`: whom it is about, may be empty. `asks`: "wipe" or "remove" if a question
    // goes before it, which names the effect; it is for whoever shows the list to ask.
    Q_INVOKABLE QVariantList list(raftarium::gui::Session* session);
    // An entry of the latest list, by its place; not one that asks.
    Q_INVOKABLE void perform(raftarium::gui::Session* session, int place);

private:
    struct Act {
        QString title, node;
        control::Action action;
        QString asks = {};
    };
    void add(QString title, control::Action action, const std::string& node = {}, const QString& asks = {});
    void ofNode(const observe::NodeState& node, const std::vector<const observe::NodeState*>& nodes);
    void ofLinks(const observe::ClusterState& state, const std::vector<const observe::NodeState*>& nodes);
    void ofCluster(Session& session);

    std::vector<Act> m_acts;
};

}  // namespace raftarium::gui
