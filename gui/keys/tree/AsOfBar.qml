// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// At which revision the whole tree is shown, and what has changed since. It follows the playhead until it is drawn.
import QtQuick
import QtQuick.Templates as T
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
    onShownChanged: follow()
    Component.onCompleted: follow()
    function follow() {
        if (!slider.pressed)
            slider.value = shown
    }

    implicitHeight: Theme.controlHeight

    TextLabel {
        id: name
        height: parent.height
        text: qsTr("As of revision")
        font.pixelSize: Theme.smallSize
    }
    Field {  // a revision can be typed, also one that is out of the slider's reach
        id: number
        anchors { left: name.right; leftMargin: Theme.gapSmall; verticalCenter: parent.verticalCenter }
        height: parent.height * 0.9
        width: Math.max(4, String(root.newest).length + 1) * Theme.bodySize * 0.62 + 2 * Theme.gap
        placeholderText: qsTr("revision")
        font.weight: Font.DemiBold
        validator: RegularExpressionValidator { regularExpression: /[0-9 ,.]{0,24}/ }
        readonly property string now: String(root.shown)
        onNowChanged: if (!activeFocus) text = now
        Component.onCompleted: text = now
        onActiveFocusChanged: activeFocus ? selectAll() : text = now
        onAccepted: {
            const revision = Number(text.replace(/[^0-9]/g, ""))
            if (revision >= root.newest || revision === 0)
                root.letGo()
            else
                root.moved(revision)
        }
    }
    T.Slider {
        id: slider
        anchors { left: number.right; leftMargin: Theme.gap; right: end.left; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        implicitHeight: 22 * Theme.u
        from: Math.max(1, root.oldest)
        to: Math.max(from + 1, root.newest)
        stepSize: 1
        snapMode: T.Slider.SnapAlways
        hoverEnabled: true
        focusPolicy: Qt.TabFocus
        enabled: root.newest > from
        Accessible.name: qsTr("As of revision")
        onMoved: value >= root.newest ? root.letGo() : root.moved(value)
        onPressedChanged: root.follow()
        onFromChanged: root.follow()
        onToChanged: root.follow()

        background: Rectangle {
            anchors.verticalCenter: parent.verticalCenter
            width: slider.width
            height: 4 * Theme.u
            radius: height / 2
            color: Theme.color.track
            Rectangle { width: slider.visualPosition * parent.width; height: parent.height; radius: parent.radius; color: Theme.color.accent }
            Rectangle { visible: root.oldest > 1; width: 2; height: 12 * Theme.u; anchors.verticalCenter: parent.verticalCenter; color: Theme.color.warning }
        }
        handle: Rectangle {
            x: slider.visualPosition * (slider.width - width)
            anchors.verticalCenter: parent.verticalCenter
            width: 15 * Theme.u
            height: width
            radius: width / 2
            color: Theme.color.knob
            border.width: slider.visualFocus || slider.pressed ? 3 : 0
            border.color: Theme.color.accent
        }
    }
    TextLabel {
        id: end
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
        readonly property real room: root.width - name.width - number.width - end.width - back.implicitWidth - 4 * Theme.gap - 150 * Theme.u
        width: back.implicitWidth + (room > text ? text : 0)
        height: parent.height
        TextLabel {
            anchors { left: parent.left; right: back.visible ? back.left : parent.right; rightMargin: back.visible ? Theme.gap : 0 }
            height: parent.height
            readonly property bool past: root.revision > 0
            text: !past ? qsTr("Drag to rewind") : root.changedLater > 0 ? qsTr("◆ %Ln changed since then", "", root.changedLater) : ""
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
