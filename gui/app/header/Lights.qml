// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This indicator sums up the six safety checks: Raft's five properties, and what clients may expect. It also turns red
// if the nodes' data is wrong. A click opens what was checked, and the evidence for a violation.

import QtQuick
import QtQuick.Templates as T
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme

T.AbstractButton {
    id: root

    objectName: "lights"
    required property Session session
    readonly property Invariants invariants: session.invariants
    readonly property string dataVerdict: health.verdict
    readonly property bool dataIsWrong: dataVerdict.length > 0
    readonly property bool failing: invariants.isBroken || dataIsWrong
    readonly property bool safe: invariants.allKept && !health.unknown
    readonly property bool sheetOpen: (sheet.item as LightsSheet)?.opened ?? false
    property real maxTextWidth: Infinity
    signal saveAsked()

    implicitWidth: row.implicitWidth + 2 * Theme.gap
    implicitHeight: Theme.controlHeight
    hoverEnabled: true
    focusPolicy: Qt.TabFocus
    Accessible.role: Accessible.Button
    Accessible.name: qsTr("Safety checks: %1").arg(word.text)
    onClicked: sheetOpen ? sheet.load().close() : sheet.load().open()

    background: Rectangle {
        radius: height / 2
        color: root.hovered || root.sheetOpen ? Theme.color.hover : "transparent"
        border.width: root.visualFocus ? 2 : 0
        border.color: Theme.color.accent
    }
    contentItem: Item {
        Row {
            id: row
            anchors.centerIn: parent
            spacing: 5 * Theme.u
            Light {
                anchors.verticalCenter: parent.verticalCenter
                state: root.failing ? Invariants.Broken : root.safe ? Invariants.Kept : Invariants.Unknown
            }
            TextLabel {
                id: word
                anchors.verticalCenter: parent.verticalCenter
                visible: implicitWidth <= root.maxTextWidth
                text: root.dataIsWrong && !root.invariants.isBroken ? health.verdict
                    : !root.invariants.isBroken && health.unknown ? qsTr("Data not compared") : root.invariants.verdict
                color: root.failing ? Theme.color.danger : root.safe ? Theme.color.accent : Theme.color.dim
            }
        }
    }

    DataHealth { id: health; session: root.session }
    Hint { text: root.Accessible.name; shown: root.hovered && !root.sheetOpen }
    // qmllint disable unqualified
    LazyLoader {
        id: sheet
        anchors.fill: parent
        sourceComponent: LightsSheet {
            x: root.width - width
            y: root.height + Theme.gapSmall
            invariants: root.invariants
            dataHealth: health
            onSaveAsked: root.saveAsked()
        }
    }
    // qmllint enable unqualified
    Connections {
        target: root.invariants
        function onJustBroken() { sheet.load().open() }
    }
}
