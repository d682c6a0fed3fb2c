// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyActs runs the actions on keys that need no preview. A dialog first prepares an action and shows its command, and
// act() runs it through the session after the user confirms.
#pragma once

#include "cluster/control/action/action.h"
#include "gui/session/models/latest_task.h"
#include "gui/workspaces/keys/source/key_source.h"
#include "gui/workspaces/keys/tree/key_tree.h"

#include <QObject>
#include <QPointer>
#include <QQmlEngine>

#include <optional>
#include <vector>

namespace raftarium::gui {

class KeyActs : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::KeySource* source READ source WRITE setSource NOTIFY sourceChanged)

public:
    using QObject::QObject;

    KeySource* source() const { return m_source; }
    void setSource(KeySource* source);

    // These two count the keys first, and then emit deletionPrepared().
    Q_INVOKABLE void deleteChecked(raftarium::gui::KeyTree* tree);
    Q_INVOKABLE void deletePrefix(const QByteArray& prefix);
    Q_INVOKABLE QString keepVersions(const QByteArray& key, int versions);  // 0 keeps all. Returns the command
    Q_INVOKABLE void act();                                                 // does what was prepared last

signals:
    void sourceChanged();
    // The deletion fails if one of the keys changes after `revision`.
    void deletionPrepared(double keys, double revision, const QString& names, const QString& command);

private:
    QString prepare(control::Action action);
    void prepareDeletion(const std::vector<control::KeySet>& sets);

    QPointer<KeySource> m_source;
    std::optional<control::Action> m_prepared;
    LatestTask m_counting;
};

}  // namespace raftarium::gui
