// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SpanLine shows styled runs of plain text on one line. If they don't fit, the first key loses its middle, and then
// the line loses its end.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Item {
    id: root

    property var spans: []  // of walSpan
    property int pixelSize: Theme.smallSize
    property bool struckOut: false
    readonly property int firstKey: {
        for (let i = 0; i < spans.length; ++i) {
            if (spans[i].style === "key")
                return i
        }
        return -1
    }

    implicitWidth: {
        let sum = 0
        for (let i = 0; i < line.children.length; ++i)
            sum += Math.ceil(line.children[i].implicitWidth)
        return sum
    }

    Row {
        id: line

        Repeater {
            model: root.spans.length

            SmallText {
                required property int index
                readonly property string look: root.spans[index]?.style ?? ""
                readonly property real room: index !== root.firstKey ? root.width - x
                    : Math.max(0.45 * root.width, implicitWidth - root.implicitWidth + root.width)

                // A Row does not position an item of zero width, which would leave x out of date.
                width: Math.max(0.1, Math.min(Math.ceil(implicitWidth), room))
                height: root.height
                opacity: width >= Math.min(implicitWidth, root.pixelSize) ? 1 : 0  // Qt cannot elide to less
                text: root.spans[index]?.text ?? ""
                isData: true
                fixed: look === "code" || look === "key"
                elide: look === "key" ? Text.ElideMiddle : Text.ElideRight
                color: look === "good" ? Theme.color.accent
                     : look === "bad" ? Theme.color.danger
                     : look === "prose" || font.strikeout ? Theme.color.dim : Theme.color.text
                font.pixelSize: root.pixelSize
                font.weight: look === "name" ? Font.DemiBold : Font.Normal
                font.strikeout: root.struckOut
            }
        }
    }
}
