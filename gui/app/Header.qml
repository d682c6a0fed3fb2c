// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One line: the name of the cluster, its most important values, and buttons for the parts of the window. In a narrow
// window the less important values go first; none of them moves when a value gets longer. A lesson begins with its title
// and steps alone: a value comes with the first sentence that names it.
import QtQuick
import Raftarium.App
import Raftarium.Laboratory
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property Session session
    required property Caption caption  // knows who leads
    property LessonPlayer lessons: null
    readonly property bool teaching: lessons !== null && lessons.active
    readonly property bool empty: session.phase === Session.Empty  // no cluster is open, of which anything could be said
    readonly property var named: empty ? [] : breaking ? ["lights"] : teaching ? lessons.named : ["term", "leader", "commit", "revision", "lights"]
    property Laboratory laboratory: null
    readonly property bool breaking: laboratory !== null && laboratory.active
    readonly property bool guided: teaching || breaking
    property bool controlsShown
    property bool inspectorShown
    property bool feedShown
    property bool inspecting
    signal menuAsked(Item beside)
    signal sheetAsked()
    signal controlsAsked()
    signal inspectorAsked()
    signal feedAsked()
    signal inspectAsked()
    signal writesRequested()
    signal saveAsked()  // the recording of this session

    readonly property real room: width / Theme.u / (Theme.dark ? 1 : 1.12)  // Projector's texts are larger

    implicitHeight: 56 * Theme.u

    RemoteAccess {
        id: remote
        session: root.session
    }

    Row {
        id: names
        anchors { left: parent.left; verticalCenter: parent.verticalCenter }
        spacing: Theme.gap
        IconButton {
            id: menuButton
            anchors.verticalCenter: parent.verticalCenter
            text: "☰"
            hint: qsTr("Menu")
            onClicked: root.menuAsked(menuButton)
        }
        TextLabel {
            anchors.verticalCenter: parent.verticalCenter
            text: "Raftarium"
            isData: true
            rightPadding: Theme.gap
            font.pixelSize: Theme.headingSize
            font.weight: Font.DemiBold
            elide: Text.ElideNone
        }
        TextLabel {
            anchors.verticalCenter: parent.verticalCenter
            anchors.verticalCenterOffset: 2 * Theme.u
            visible: root.room > 1220 && !root.guided && !root.empty
            // It gives way to the values, which may not lie under the lights.
            readonly property real free: buttons.x - values.width - 2 * Theme.gapLarge - x - (tls.visible ? tls.width + Theme.gap : 0)
                - (access.visible ? access.width + Theme.gap : 0)
            width: Math.max(0, Math.min(implicitWidth, (root.room > 1500 ? 240 : 150) * Theme.u, free))
            text: root.session.readShare < 1 ? qsTr("%1 · recording, %2% loaded").arg(root.session.clusterName).arg(Math.floor(100 * root.session.readShare))
                : root.session.phase === Session.Replay ? qsTr("%1 · recording").arg(root.session.clusterName)
                : qsTr("%1 · %n nodes", "", root.session.roster.names.length).arg(root.session.clusterName)
            quiet: true
        }
        PushButton {
            id: access
            objectName: "accessBadge"
            anchors.verticalCenter: parent.verticalCenter
            visible: root.session.api.readOnly || remote.writes
            small: true
            outlined: true
            danger: remote.writes
            text: remote.writes ? qsTr("Writes allowed") : qsTr("Read-only")
            hint: remote.writes ? qsTr("Raftarium can write to this remote cluster. Click to return to read-only.")
                                : qsTr("Raftarium does not write to this remote cluster. Click to allow writes.")
            onClicked: {
                if (remote.writes)
                    remote.writes = false
                else
                    root.writesRequested()
            }
        }
        TextLabel {
            id: tls
            objectName: "tls"
            anchors.verticalCenter: parent.verticalCenter
            anchors.verticalCenterOffset: 2 * Theme.u
            visible: root.session.roster.tls && root.room > 1220 && !root.guided
            text: qsTr("TLS")
            font.pixelSize: Theme.smallSize
            font.weight: Font.DemiBold
            color: Theme.color.accent
            HoverHandler { id: tlsHover }
            Hint { shown: tlsHover.hovered; text: qsTr("Clients connect to the nodes over TLS. Connections between nodes are not encrypted.") }
        }
    }
    Loader {
        active: root.guided
        anchors { left: names.right; leftMargin: Theme.gapLarge; right: values.left; rightMargin: Theme.gapLarge; verticalCenter: parent.verticalCenter }
        sourceComponent: root.breaking ? ofLaboratory : ofLesson
        Component { id: ofLesson; LessonHeader { lessons: root.lessons; session: root.session } }  // qmllint disable unqualified
        Component { id: ofLaboratory; LaboratoryHeader { laboratory: root.laboratory; session: root.session } }  // qmllint disable unqualified
    }
    // Centred where there is room for it, else behind the name.
    Row {
        id: values
        x: root.guided ? buttons.x - width - Theme.gapLarge : Math.max(names.x + names.width + Theme.gapLarge, Math.min((root.width - width) / 2, buttons.x - width - Theme.gapLarge))
        anchors.verticalCenter: parent.verticalCenter
        spacing: Theme.gap
        TextLabel { anchors.verticalCenter: parent.verticalCenter; visible: root.lessons?.ruleOff ?? false; text: qsTr("A rule may be disabled"); color: Theme.color.danger }
        Chip { visible: root.named.includes("term"); name: qsTr("term"); value: root.caption.term; dot: Theme.termFill(root.caption.term); widest: "000" }
        Chip {
            visible: root.named.includes("leader")
            name: qsTr("leader")
            value: root.caption.leader.length > 0 ? root.caption.leader : qsTr("none")
            isData: root.caption.leader.length > 0
            widest: qsTr("none")
        }
        Chip { visible: root.room > (access.visible ? 1060 : 900) && root.named.includes("commit"); name: qsTr("commit"); value: root.session.summary.commitIndex; widest: "00000" }
        Chip { visible: root.room > (access.visible ? 1380 : 1060) && root.named.includes("revision"); name: qsTr("revision"); value: root.session.summary.revision; widest: "00000" }
    }
    Row {
        id: buttons
        anchors { right: parent.right; verticalCenter: parent.verticalCenter }
        spacing: Theme.gapSmall
        Lights {
            anchors.verticalCenter: parent.verticalCenter
            visible: root.named.includes("lights") || root.session.invariants.broken
            session: root.session
            named: root.room > 1380 && !root.guided
            onSaveAsked: root.saveAsked()
        }
        PushButton {
            anchors.verticalCenter: parent.verticalCenter
            visible: root.room > 1160 && !root.guided
            text: qsTr("Inspect")
            hint: qsTr("Expand the inspector to show up to two tabs side by side (X)")
            checked: root.inspecting
            onClicked: root.inspectAsked()
        }
        PaneButton { part: Qt.rect(0, 0, 0.35, 1); shown: root.controlsShown && !root.inspecting; visible: root.session.phase !== Session.Replay; hint: qsTr("Controls (C)"); onClicked: root.controlsAsked() }
        PaneButton { part: Qt.rect(0.6, 0, 0.4, 0.6); shown: root.inspectorShown; hint: qsTr("Inspector (I)"); onClicked: root.inspectorAsked() }
        PaneButton { part: Qt.rect(0.6, 0.55, 0.4, 0.45); shown: root.feedShown; hint: qsTr("What happened (E)"); onClicked: root.feedAsked() }
        IconButton { text: "?"; hint: qsTr("Keyboard shortcuts (?)"); onClicked: root.sheetAsked() }
        IconButton {
            objectName: "lessonLeave"
            visible: root.guided
            text: "✕"
            hint: root.breaking ? qsTr("Leave Break Raft and return to your cluster") : qsTr("Leave the lesson and return to your cluster. Your progress is saved.")
            onClicked: root.breaking ? root.laboratory.leave() : root.lessons.leave()
        }
    }
}
