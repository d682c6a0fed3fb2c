// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// AccessBadge shows that files or a remote cluster are read-only. For a remote cluster, a click changes that.
import QtQuick
import QtQuick.Templates as T
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme

T.Button {
    id: root

    required property Session session
    required property RemoteAccess remote
    readonly property bool offline: session.phase === Session.Offline
    readonly property color ink: remote.writes ? Theme.color.danger : Theme.color.warning

    objectName: "accessBadge"
    visible: offline || session.api.readOnly || remote.writes
    implicitWidth: Math.ceil(contentItem.implicitWidth) + leftPadding + rightPadding
    implicitHeight: Theme.controlHeight * 0.86
    leftPadding: 28 * Theme.u
    rightPadding: 12 * Theme.u
    hoverEnabled: true
    focusPolicy: Qt.TabFocus
    text: remote.writes ? qsTr("Writes allowed") : qsTr("Read-only")
    Accessible.name: text
    Accessible.description: hint.text

    background: Rectangle {
        radius: height / 2
        color: Qt.alpha(root.ink, root.hovered && !root.offline ? 0.22 : 0.12)
        border.width: root.visualFocus ? 3 : 1
        border.color: root.ink
    }
    contentItem: TextLabel {
        text: root.text
        color: root.ink
        font.pixelSize: Theme.smallSize
        font.weight: Font.DemiBold
    }

    // The next two rectangles form a padlock, which is open while writes are allowed.
    Rectangle {
        x: lock.x + (root.remote.writes ? 5 : 1.5) * Theme.u
        y: lock.y - 5 * Theme.u
        width: 8 * Theme.u
        height: 11 * Theme.u
        radius: width / 2
        color: "transparent"
        border.width: Math.max(1, 1.5 * Theme.u)
        border.color: root.ink
    }
    Rectangle {
        id: lock
        x: 12 * Theme.u
        y: Math.round(parent.height / 2 - 2 * Theme.u)
        width: 11 * Theme.u
        height: 8 * Theme.u
        radius: 1.5 * Theme.u
        color: root.ink
    }
    Hint {
        id: hint
        shown: root.hovered
        text: root.offline ? qsTr("Raftarium never changes these files.")
            : root.remote.writes ? qsTr("Raftarium can write to this remote cluster. Click to return to read-only.")
            : qsTr("Raftarium does not write to this remote cluster. Click to allow writes.")
    }
}
