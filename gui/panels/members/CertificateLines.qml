// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who must show a certificate, and until when the members' are good, in a line each. The Security tab has the rest.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property Session session
    property alias active: security.active
    readonly property bool known: security.summary.length > 0

    spacing: Theme.gapSmall

    SecurityView { id: security; session: root.session }

    PanelHead {
        width: parent.width
        title: qsTr("Certificates")
        minor: true
        PushButton { small: true; text: qsTr("Security ›"); hint: qsTr("Show all certificates in the Security tab"); onClicked: root.session.selection.openTab("security") }
    }
    Repeater {
        model: security.summary.length
        Item {
            id: line
            required property int index
            readonly property var shown: security.summary[index] ?? {}
            width: root.width
            height: Theme.bodySize * 1.7
            Accessible.role: Accessible.StaticText
            Accessible.name: qsTr("%1: %2").arg(shown.whose ?? "").arg(shown.text ?? "")
            TextLabel { id: whose; width: 5 * Theme.bodySize; height: parent.height; text: line.shown.whose ?? ""; quiet: true }
            TextLabel { anchors { left: whose.right; right: sign.left; rightMargin: Theme.gap } height: parent.height; text: line.shown.text ?? "" }
            TextLabel {
                id: sign
                anchors.right: parent.right
                height: parent.height
                text: ({good: "✓", soon: "!", over: "✕", bad: "✕"})[line.shown.state] ?? ""
                isData: true  // a sign
                color: line.shown.state === "good" ? Theme.color.accent : line.shown.state === "soon" ? Theme.color.warning : Theme.color.danger
                font.weight: Font.Bold
            }
        }
    }
}
