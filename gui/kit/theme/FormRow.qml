// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This form row shows a label followed by its input.
import QtQuick
import Raftarium.Theme

Item {
    id: root

    property string label
    property string option  // the equivalent command-line option
    property real labelWidth: 11.2 * Theme.bodySize
    default property alias inside: slot.data

    implicitWidth: 480 * Theme.u
    implicitHeight: Math.max(Theme.controlHeight, slot.childrenRect.height)

    TextLabel {
        id: label
        width: root.labelWidth - Theme.gap
        height: Theme.controlHeight
        text: root.label
    }
    TextLabel {
        x: label.implicitWidth + Theme.gap
        width: root.labelWidth - x - Theme.gapSmall
        height: Theme.controlHeight
        visible: width > 3 * Theme.bodySize
        text: root.option
        isData: true
        fixed: true
        quiet: true
        font.pixelSize: Theme.smallSize * 0.85
    }
    Item {
        id: slot
        x: root.labelWidth
        width: parent.width - x
        height: childrenRect.height
    }
}
