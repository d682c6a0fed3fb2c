// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// AsOfBar sets the revision at which the tree is shown, and counts the keys that changed since. It follows the playhead
// until the user drags it.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    property real revision: 0      // 0: now
    property real newest: 0
    property real oldest: 1        // that can be read
    property real changedLater: 0  // keys; -1: not counted
    property bool held: false      // drawn by hand
    signal moved(real revision)
    signal letGo()

    readonly property real shown: revision > 0 ? revision : newest
    readonly property bool sliderFits: end.x - number.x - number.width > 4 * Theme.gap

    implicitHeight: Theme.controlHeight

    TextLabel {
        id: name
        height: parent.height
        text: qsTr("As of revision")
        font.pixelSize: Theme.smallSize
    }
    RevisionField {
        id: number
        anchors { left: name.right; leftMargin: Theme.gapSmall; verticalCenter: parent.verticalCenter }
        height: parent.height * 0.9
        revision: root.shown
        newest: root.newest
        onRevisionEntered: revision => root.moved(revision)
    }
    RevisionSlider {
        visible: root.sliderFits
        anchors { left: number.right; leftMargin: Theme.gap; right: end.left; rightMargin: Theme.gap }
        anchors.verticalCenter: parent.verticalCenter
        revision: root.shown
        oldest: root.oldest
        newest: root.newest
        onMoved: root.moved(value)
    }
    TextLabel {
        id: end
        visible: root.sliderFits
        anchors { right: side.left; rightMargin: Theme.gap }
        height: parent.height
        text: root.newest
        isData: true
        fixed: true
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    // Its width stays, so that the slider does not move away from the pointer.
    Item {
        id: side
        anchors.right: parent.right
        readonly property real text: 9.2 * Theme.smallSize
        readonly property real room: root.width - name.width - number.width - end.width - back.implicitWidth
                                     - 4 * Theme.gap - 150 * Theme.u
        width: back.implicitWidth + (room > text ? text : 0)
        height: parent.height
        TextLabel {
            anchors.left: parent.left
            anchors.right: back.visible ? back.left : parent.right
            anchors.rightMargin: back.visible ? Theme.gap : 0
            height: parent.height
            readonly property bool past: root.revision > 0
            text: !past ? (root.sliderFits ? qsTr("Drag to rewind") : "")
                : root.changedLater < 0 ? qsTr("Changes not counted")
                : root.changedLater > 0 ? qsTr("◆ %Ln changed since then", "", root.changedLater) : ""
            color: past ? Theme.color.warning : Theme.color.dim
            font.pixelSize: Theme.smallSize
        }
        PushButton {
            id: back
            anchors.right: parent.right
            visible: root.held
            text: qsTr("Back to now")
            onClicked: root.letGo()
        }
    }
}
