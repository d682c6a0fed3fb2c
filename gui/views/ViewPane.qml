// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ViewPane shows a registered stage view and makes its hit areas usable with the pointer and the keyboard.
import QtQuick
import Raftarium.Theme
import Raftarium.Views

ViewItem {
    id: root

    property bool bare: false  // hides the tooltip and the focus frame, for exports
    readonly property int allAreas: 1000000  // a step that reaches the first or the last hit area

    activeFocusOnTab: true
    Accessible.role: Accessible.Graphic
    Accessible.name: ViewList.titles[ViewList.indexOf(root.view)] ?? ""
    Accessible.description: root.activeFocus && root.tooltip.length > 0 ? root.tooltip : root.description
    onActiveFocusChanged: {
        if (root.activeFocus)
            root.moveFocus(0)
        else
            root.clearAreaFocus()
    }
    Keys.onLeftPressed: root.moveFocus(-1)
    Keys.onRightPressed: root.moveFocus(1)
    Keys.onUpPressed: root.moveFocusVertically(-1)
    Keys.onDownPressed: root.moveFocusVertically(1)
    Keys.onSpacePressed: root.activateFocused()
    Keys.onReturnPressed: root.activateFocused()
    Keys.onEnterPressed: root.activateFocused()
    Keys.onPressed: event => {
        if (event.key !== Qt.Key_Home && event.key !== Qt.Key_End)
            return
        root.moveFocus(event.key === Qt.Key_Home ? -root.allAreas : root.allAreas)
        event.accepted = true
    }

    MouseArea {
        anchors.fill: parent
        hoverEnabled: true
        acceptedButtons: Qt.LeftButton | Qt.RightButton
        cursorShape: root.clickable ? Qt.PointingHandCursor : Qt.ArrowCursor
        onPositionChanged: mouse => root.hover(mouse.x, mouse.y)
        onExited: root.leave()
        onClicked: mouse => {
            if (mouse.button === Qt.RightButton)
                root.explain(mouse.x, mouse.y)
            else
                root.click(mouse.x, mouse.y)
        }
    }
    // It surrounds the whole view while the view has no hit areas.
    Rectangle {
        readonly property bool onArea: root.focusRect.width > 0
        readonly property real margin: 3 * Theme.u

        visible: root.activeFocus && !root.bare
        x: onArea ? root.focusRect.x - margin : 0
        y: onArea ? root.focusRect.y - margin : 0
        width: onArea ? root.focusRect.width + 2 * margin : root.width
        height: onArea ? root.focusRect.height + 2 * margin : root.height
        radius: Theme.radius
        color: "transparent"
        border.width: 2
        border.color: Theme.color.text
    }
    Item {
        x: root.tooltipRect.x
        y: root.tooltipRect.y
        width: root.tooltipRect.width
        height: root.tooltipRect.height

        Hint {
            text: root.tooltip
            shown: root.visible && !root.bare && root.tooltip.length > 0
        }
    }
}
