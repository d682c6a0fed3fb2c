// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Storage panel: the alarm if there is one, what fills a member's store, the steps that make room, and one key as it is
// kept in memory and on disk.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    readonly property bool replays: true  // see Inspector.qml
    property bool offersOverview: true

    component Line: Rectangle { width: parent ? parent.width : 0; height: 1; color: Theme.color.line }

    StorageView { id: view; session: root.session; active: root.visible }

    PanelScroll {
        anchors.fill: parent
        visible: view.member.length > 0

        Repeater {
            model: view.alarms
            AlarmBox { width: parent ? parent.width : 0 }
        }
        Column {
            width: parent.width
            spacing: Theme.gapSmall
            TextLabel {
                width: parent.width
                wrapMode: Text.Wrap
                text: view.headline
            }
            TextLabel {
                width: parent.width
                visible: !view.live || root.session.player.past
                text: view.live ? qsTr("Sizes show current values. Alarms and revisions are shown as of the playhead position.")
                                : qsTr("A recording contains alarms, revisions and compactions, but no file sizes.")
                quiet: true
                wrapMode: Text.Wrap
                font.pixelSize: Theme.smallSize
            }
        }
        ErrorBox {
            width: parent.width
            visible: view.error.length > 0
            text: qsTr("%1 does not report its storage usage.").arg(view.member)
            server: view.error
            onAgain: view.askAgain()
        }
        Footnote {
            visible: view.unreachable
            text: qsTr("%1 cannot be reached from here, so its storage usage is unknown.").arg(view.member)
        }
        LoadingRows {
            width: parent.width
            visible: view.live && !view.known && !view.unreachable && view.error.length === 0
        }
        StoreBar { width: parent.width; visible: view.known; view: view }
        Footnote {
            visible: view.progress >= 0 && !view.counted
            text: qsTr("Counting old versions… %1%").arg(Math.floor(100 * view.progress))
        }
        PushButton {
            visible: view.live && root.offersOverview
            small: true
            text: qsTr("Usage by prefix and key ↗")
            onClicked: view.openOverview()
        }
        Line { visible: steps.visible }
        BackToWork {
            id: steps
            width: parent.width
            visible: view.live && (view.whole || view.foreign || root.session.rewind.continuesFromHere)
            enabled: !root.session.api.readOnly
            view: view
        }
        Line { visible: keyRows.visible }
        KeyRows { id: keyRows; width: parent.width; visible: view.whole && view.live; session: root.session; member: view.member }
    }
    EmptyState {
        anchors.centerIn: parent
        visible: view.member.length === 0
        title: qsTr("No nodes yet")
        text: qsTr("Open a cluster to see its storage usage.")
    }
}
