// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StatusValue is one labeled value in the status pill, with a divider before it.
import QtQuick
import Raftarium.Theme

Item {
    id: root

    property string name
    property string value
    property bool known: true   // otherwise a question mark replaces the value
    property string widest      // a value up to this width moves nothing
    property bool isData: true  // the value; see TextLabel
    property bool dividerShown: true
    property bool large: false  // readable from the back of a classroom
    property color dot: "transparent"
    readonly property real dividerWidth: 2 * Theme.gap

    // This does not use a Row, because the pill needs the width of a value that is hidden.
    implicitWidth: Math.ceil(number.x + Math.max(number.implicitWidth, longest.advanceWidth))
    implicitHeight: Theme.controlHeight
    Accessible.role: Accessible.StaticText
    Accessible.name: qsTr("%1: %2").arg(name).arg(known ? value : qsTr("unknown"))

    TextMetrics {
        id: longest
        font: number.font
        text: root.widest
    }
    Rectangle {
        visible: root.dividerShown
        x: Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        width: 1
        height: parent.height / 2
        color: Theme.color.strongLine
    }
    TextLabel {
        id: label
        x: root.dividerWidth
        anchors.baseline: number.baseline
        text: root.name
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    Rectangle {
        id: marker
        x: label.x + label.implicitWidth + 6 * Theme.u
        anchors.verticalCenter: parent.verticalCenter
        width: root.known && root.dot.a > 0 ? 11 * Theme.u : 0
        height: width
        radius: width / 2
        color: root.dot
        border.width: 1
        border.color: Qt.darker(root.dot, 1.5)
    }
    TextLabel {
        id: number
        x: marker.x + (marker.width > 0 ? marker.width + Theme.gapSmall : 0)
        anchors.verticalCenter: parent.verticalCenter
        text: root.known ? root.value : "?"
        isData: root.isData || !root.known
        quiet: !root.known
        fixed: true
        font.pixelSize: root.large ? Theme.titleSize : Theme.bodySize
        font.weight: Font.Medium
    }
}
