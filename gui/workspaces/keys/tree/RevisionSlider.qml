// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This slider chooses the "as of" revision, from the compaction boundary to the latest revision.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.Slider {
    id: root

    required property real revision
    required property real oldest
    required property real newest

    function follow() {
        if (!pressed)
            value = revision
    }

    implicitHeight: 22 * Theme.u
    from: Math.max(1, oldest)
    to: Math.max(from + 1, newest)
    stepSize: 1
    snapMode: T.Slider.SnapAlways
    hoverEnabled: true
    focusPolicy: Qt.TabFocus
    enabled: newest > from
    Accessible.name: qsTr("As of revision")
    onRevisionChanged: follow()
    onPressedChanged: follow()
    onFromChanged: follow()
    onToChanged: follow()
    Component.onCompleted: follow()

    background: Rectangle {
        anchors.verticalCenter: parent.verticalCenter
        width: root.width
        height: 4 * Theme.u
        radius: height / 2
        color: Theme.color.track

        Rectangle {
            width: root.visualPosition * parent.width
            height: parent.height
            radius: height / 2
            color: Theme.color.accent
        }
        Rectangle {
            anchors.verticalCenter: parent.verticalCenter
            visible: root.oldest > 1
            width: 2
            height: 12 * Theme.u
            color: Theme.color.warning
        }
    }
    handle: Rectangle {
        x: root.visualPosition * (root.width - width)
        anchors.verticalCenter: parent.verticalCenter
        width: 15 * Theme.u
        height: width
        radius: width / 2
        color: Theme.color.knob
        border.width: root.visualFocus || root.pressed ? 3 : 0
        border.color: Theme.color.accent
    }
}
