// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DiagnosisCard lists each member's diagnosis. It starts collapsed if all members are sound.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

ReportCard {
    id: root

    property bool requested: false
    readonly property bool expanded: requested || !postMortem.allSound

    title: qsTr("Diagnosis")
    remark: qsTr("Predicted from the files. Nothing was started.")
    remarkMargin: toggle.visible ? toggle.width : 0
    implicitHeight: headingHeight + (expanded ? entries.height + 10 * Theme.u : 3 * Theme.u)

    PushButton {
        id: toggle
        x: root.width - width - Theme.gapSmall
        y: 3 * Theme.u
        height: root.headingHeight - y
        visible: root.postMortem.allSound
        letters: Theme.smallSize
        text: root.requested ? qsTr("Hide checks") : qsTr("Show checks")
        onClicked: root.requested = !root.requested
    }
    Column {
        id: entries
        x: root.inset
        y: root.headingHeight
        visible: root.expanded
        spacing: 12 * Theme.u

        Repeater {
            model: root.postMortem.diagnoses

            DiagnosisEntry {
                width: root.innerWidth
            }
        }
    }
}
