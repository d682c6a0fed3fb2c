// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ValueView shows a key's value in the Keys panel, or its diff from an older version, by line and for JSON also by
// path.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property KeySource source
    required property KeyHistory history
    property bool active: true
    readonly property alias value: lines.value
    readonly property alias editable: lines.editable
    readonly property alias reading: lines.loading
    readonly property bool compares: history.a > 0
    readonly property bool byPath: compares && lines.json && !lines.same
    readonly property bool wide: width > 480 * Theme.u

    ValueLines {
        id: lines
        source: root.source
        active: root.active
        key: root.history.key
        a: root.history.a
        b: root.history.b
        oldest: root.history.compactRevision
        columns: list.columns
    }

    TextLabel {
        id: title
        width: parent.width - form.width - copy.width - 2 * Theme.gapSmall
        height: Theme.controlHeight
        text: lines.loading ? qsTr("Loading the value…")
            : root.history.b === 0 || lines.error.length > 0 ? ""
            : lines.shownBytes < lines.bytes
                ? qsTr("The recording contains only %1 of %Ln bytes", "", lines.bytes).arg(lines.shownBytes)
            : lines.same ? qsTr("Revisions %1 and %2 have the same value").arg(root.history.a).arg(root.history.b)
            : root.compares ? qsTr("Changes from revision %1 to %2").arg(root.history.a).arg(root.history.b)
            : qsTr("Revision %1 · %Ln bytes", "", lines.bytes).arg(root.history.b)
        font.weight: Font.DemiBold
        font.pixelSize: Theme.smallSize
    }
    FormatSelector {
        id: form
        anchors { right: copy.left; rightMargin: Theme.gapSmall }
        width: Math.min(320 * Theme.u * Theme.smallSize / 13, root.width * 0.56)
        height: Theme.controlHeight * 0.85
        lines: lines
        offersEscaped: root.wide
    }
    PushButton {
        id: copy
        anchors.right: parent.right
        width: contentItem.implicitWidth + 2 * Theme.gap
        height: form.height
        text: qsTr("Copy")
        Accessible.name: qsTr("Copy the value")
        hint: qsTr("Copy the value")
        enabled: root.history.b > 0 && !lines.loading && (!lines.secret || lines.revealed)
        onClicked: lines.copy()
    }

    Rectangle {
        id: paper
        anchors.left: parent.left
        anchors.top: title.bottom
        anchors.bottom: parent.bottom
        anchors.bottomMargin: root.byPath && !root.wide ? root.height * 0.34 : 0
        width: root.byPath && root.wide ? parent.width * 0.56 : parent.width
        radius: Theme.radiusSmall
        color: Theme.color.sunken

        ValueList {
            id: list
            anchors { fill: parent; topMargin: Theme.gapSmall; bottomMargin: Theme.gapSmall }
            lines: lines
            signed: root.compares && !lines.same
        }
        ValueNotice {
            anchors.fill: parent
            lines: lines
        }
        RevealButton {
            anchors { right: parent.right; top: parent.top; margins: Theme.gapSmall }
            lines: lines
        }
    }

    Rectangle {
        anchors { right: parent.right; bottom: parent.bottom }
        visible: root.byPath
        width: root.wide ? parent.width * 0.44 - Theme.gap : parent.width
        height: root.wide ? paper.height : root.height * 0.34 - Theme.gapSmall
        radius: Theme.radiusSmall
        color: Theme.color.sunken
        TextLabel {
            id: pathHead
            x: Theme.gap
            y: Theme.gapSmall
            text: lines.pathCount > 0 ? qsTr("%Ln JSON fields changed", "", lines.pathCount)
                : qsTr("No JSON fields changed. The values differ only in whitespace or field order.")
            width: parent.width - 2 * x
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        PathChanges {
            anchors { fill: parent; leftMargin: Theme.gap; rightMargin: Theme.gap }
            anchors.topMargin: pathHead.height + 2 * Theme.gapSmall
            lines: lines
        }
    }
}
