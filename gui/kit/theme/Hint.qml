// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The tooltip. A window has hundreds of them, so each creates its text only while it is wanted.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

T.ToolTip {
    id: control

    property bool shown: false
    property bool isData: false  // see TextLabel

    visible: shown
    delay: 600
    timeout: 8000
    x: parent ? Math.round((parent.width - width) / 2) : 0
    y: parent ? parent.height + Theme.gapSmall : 0
    margins: Theme.gap
    padding: Theme.gap
    implicitWidth: contentItem.implicitWidth + 2 * padding
    implicitHeight: contentItem.implicitHeight + 2 * padding

    contentItem: Loader {
        active: control.shown || control.visible
        // qmllint disable unqualified
        sourceComponent: Item {
            implicitWidth: Math.min(Math.ceil(unwrapped.implicitWidth), 460 * Theme.u)
            implicitHeight: wrapped.implicitHeight

            // The wrapped text cannot provide the width: resizing it updates its implicit width,
            // which is a binding loop.
            Text {
                id: unwrapped
                text: control.text
                font: wrapped.font
                textFormat: Text.PlainText
                visible: false
            }
            Text {
                id: wrapped
                width: parent.width
                text: control.text
                wrapMode: Text.Wrap
                font.family: Theme.sans
                font.pixelSize: Theme.smallSize
                color: Theme.color.text
                textFormat: Text.PlainText
            }
        }
        // qmllint enable unqualified
    }
    background: Rectangle {
        color: Theme.color.hover
        border.color: Theme.color.strongLine
        radius: Theme.radiusSmall
    }
}
