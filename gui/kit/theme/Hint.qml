// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Hint is the tooltip of its parent. A window has hundreds of them, so each creates its popup only while it is shown.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

Loader {
    id: root

    property string text
    property bool shown: false
    property bool isData: false  // see TextLabel
    property int delay: 600
    property int timeout: 8000
    property bool above: false  // the parent, instead of below it
    // An optional function that is given the tooltip's width, and returns its position in the parent.
    property var place

    objectName: "tooltip"
    visible: false  // keeps it out of the parent's layout
    active: shown && Window.window !== null

    // qmllint disable unqualified
    sourceComponent: T.ToolTip {
        readonly property point position: root.place?.(width)
            ?? Qt.point(Math.round(((parent?.width ?? 0) - width) / 2),
                        root.above ? -height - Theme.gapSmall : (parent?.height ?? 0) + Theme.gapSmall)

        parent: root.parent
        text: root.text
        delay: root.delay
        timeout: root.timeout
        x: position.x
        y: position.y
        margins: Theme.gap
        padding: Theme.gap
        implicitWidth: Math.min(Math.ceil(unwrapped.implicitWidth), 460 * Theme.u) + 2 * padding
        implicitHeight: wrapped.implicitHeight + 2 * padding
        Component.onCompleted: open()

        contentItem: Item {
            // The wrapped text cannot provide the width: resizing it updates its implicit width,
            // which is a binding loop.
            Text {
                id: unwrapped
                text: root.text
                font: wrapped.font
                textFormat: Text.PlainText
                visible: false
            }
            Text {
                id: wrapped
                width: parent.width
                text: root.text
                wrapMode: Text.Wrap
                font.family: Theme.sans
                font.pixelSize: Theme.smallSize
                color: Theme.color.text
                textFormat: Text.PlainText
            }
        }
        background: Rectangle {
            color: Theme.color.hover
            border.color: Theme.color.strongLine
            radius: Theme.radiusSmall
        }
    }
    // qmllint enable unqualified
}
