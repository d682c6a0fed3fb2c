// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One certificate: whose, from whom, until when. A click shows what else it says.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    required property var shown
    required property bool open
    required property var places  // of its columns, see TableHead
    signal toggled()

    readonly property string look: shown.state ?? "good"
    readonly property color ink: look === "good" ? Theme.color.text : look === "soon" ? Theme.color.warning : Theme.color.danger

    implicitHeight: line.height + (open ? details.height + Theme.gap : 0)
    activeFocusOnTab: true
    Keys.onSpacePressed: toggled()
    Keys.onReturnPressed: toggled()
    Accessible.role: Accessible.Button
    Accessible.name: look === "bad" ? qsTr("Certificate of %1: unreadable").arg(shown.whose)
                                    : qsTr("Certificate of %1: valid until %2").arg(shown.whose ?? "").arg(shown.until ?? "")
    Accessible.onPressAction: toggled()

    Rectangle {
        anchors.fill: parent
        radius: Theme.radiusSmall
        color: area.containsMouse || root.open ? Theme.color.hover : "transparent"
        border.width: root.activeFocus ? 2 : 0
        border.color: Theme.color.accent
    }
    Item {
        id: line
        width: parent.width
        height: Theme.bodySize * 2.1
        TableCell { at: root.places[0]; text: root.shown.whose ?? ""; isData: root.shown.isName ?? false; font.weight: Font.DemiBold }
        TableCell {
            at: root.places[1]
            text: root.look === "bad" ? qsTr("unreadable") : root.shown.issuedBy ?? ""
            color: root.look === "bad" ? Theme.color.danger : Theme.color.text
        }
        TableCell { at: root.places[2]; text: root.shown.left ?? ""; color: root.ink }
        TableCell {
            at: root.places[3]
            text: root.look === "good" ? "✓" : root.look === "soon" ? "!" : "✕"
            isData: true  // a sign
            color: root.look === "good" ? Theme.color.accent : root.ink
            font.weight: Font.Bold
        }
        Rectangle { anchors.bottom: parent.bottom; width: parent.width; height: 1; color: Theme.color.line }
    }
    MouseArea { id: area; anchors.fill: line; hoverEnabled: true; cursorShape: Qt.PointingHandCursor; onClicked: root.toggled() }
    Column {
        id: details
        visible: root.open
        x: Theme.gap
        y: line.height
        width: parent.width - 2 * x
        spacing: Theme.gapSmall
        TextLabel { width: parent.width; visible: text.length > 0; text: root.shown.problem ?? ""; color: Theme.color.danger; wrapMode: Text.Wrap }
        Repeater {
            model: [[qsTr("name"), root.shown.subject], [qsTr("issued by"), root.shown.issuer], [qsTr("valid for"), root.shown.hosts], [qsTr("valid until"), root.shown.until],
                    [qsTr("serial number"), root.shown.serial], [qsTr("file"), root.shown.file]].filter(pair => pair[1])
            Row {
                id: detail
                required property var modelData
                TextLabel { width: 7.5 * Theme.smallSize; text: detail.modelData[0]; quiet: true; font.pixelSize: Theme.smallSize }
                TextLabel {
                    width: details.width - 7.5 * Theme.smallSize
                    text: detail.modelData[1]
                    isData: true
                    fixed: true
                    wrapMode: Text.Wrap
                    font.pixelSize: Theme.smallSize
                }
            }
        }
        PushButton { text: qsTr("Copy file path"); onClicked: root.session.actions.copy(root.shown.file) }
    }
}
