// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ViewPane shows a registered stage view and makes its hit areas usable with the pointer and the keyboard.
import QtQuick
import Raftarium.Glyphs
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Views
import Raftarium.Widgets

ViewItem {
    id: root

    property bool bare: false  // hides the tooltip and the focus frame, for exports
    property bool teaching: false  // shortens the legend
    property bool offersActions: false
    readonly property int allAreas: 1000000  // a step that reaches the first or the last hit area

    footerHeight: legendRow.height + 2 * Theme.gap + 14 * Theme.u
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
    Keys.enabled: activeFocus
    Keys.forwardTo: [pointer]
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

    SpokenAreas { model: root.nodeAreas }
    ScrollGesture { stepSize: root.columnWidth; onScrolled: steps => root.scrollBy(steps) }
    MouseArea {
        id: pointer

        anchors.fill: parent
        hoverEnabled: true
        acceptedButtons: Qt.LeftButton | Qt.RightButton
        cursorShape: root.clickable ? Qt.PointingHandCursor : Qt.ArrowCursor
        onPositionChanged: mouse => root.hover(mouse.x, mouse.y)
        onExited: root.leave()
        onPressed: if (legendRow.visible) forceActiveFocus()
        onPressAndHold: mouse => root.explain(mouse.x, mouse.y)
        Keys.onPressed: event => {
            if (event.modifiers & Qt.ControlModifier && (event.key === Qt.Key_Left || event.key === Qt.Key_Right))
                root.selectNeighbor(event.key === Qt.Key_Left ? -1 : 1)
            else if (root.scrollSize < 1 && (event.key === Qt.Key_PageUp || event.key === Qt.Key_PageDown))
                root.scrollBy(event.key === Qt.Key_PageUp ? -8 : 8)
            else if (root.scrollSize < 1 && (event.key === Qt.Key_Home || event.key === Qt.Key_End))
                root.scrollTo(event.key === Qt.Key_Home ? 0 : 1)
            else
                return
            event.accepted = true
        }
        onClicked: mouse => {
            if (mouse.button === Qt.RightButton)
                root.explain(mouse.x, mouse.y)
            else
                root.click(mouse.x, mouse.y)
        }
    }
    PushButton {
        objectName: "viewOffer"
        // A lesson says what to do, and may reject anything else.
        visible: root.offersActions && !root.teaching
                 && (root.offersWatch || (root.offersWrite && !root.session.api.readOnly))
        x: (root.width - width) / 2
        y: Math.min(root.offerPosition.y, root.height - height)
        primary: true
        text: root.offersWatch ? qsTr("Start a watch") : qsTr("Write a key")
        onClicked: root.session.clients.send(root.offersWatch ? StageClients.Watch : StageClients.Write,
                                             root.session.roster.selected)
    }
    ChancesButton {
        objectName: "logsWhoCouldWin"
        x: root.chancesButton.right - width
        y: root.chancesButton.y
        height: root.chancesButton.height
        letters: Math.max(1, Math.min(Theme.bodySize, Math.round(root.chancesButton.width / 8.8)))
        visible: height > 0 && !root.bare
        session: root.session
    }
    ThinScrollBar {
        x: legendRow.x
        y: legendRow.y - Theme.gap - 16 * Theme.u
        width: legendRow.width
        orientation: Qt.Horizontal
        background: Rectangle { radius: height / 2; color: Qt.alpha(Theme.color.line, 0.5) }
        size: root.scrollSize
        position: root.scrollPosition
        onPositionChanged: if (pressed) root.scrollTo(position)
    }
    Legend {
        id: legendRow
        x: Theme.gapLarge
        y: root.height - height - Theme.gap
        width: root.width - 2 * x
        visible: root.legend.length > 0
        kinds: root.legend
        few: root.teaching
        term: root.legendTerm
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
        readonly property bool atPointer: pointer.containsMouse && root.tooltipRect.width > root.width / 2

        x: atPointer ? pointer.mouseX : root.tooltipRect.x
        y: root.tooltipRect.y
        width: atPointer ? 1 : root.tooltipRect.width
        height: root.tooltipRect.height

        Hint {
            text: root.tooltip
            shown: root.visible && !root.bare && root.tooltip.length > 0
        }
    }
}
