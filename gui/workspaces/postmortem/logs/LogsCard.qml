// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LogsCard shows where the members' logs end or diverge, and below them the writes that no database contains.
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme
import Raftarium.Widgets

ReportCard {
    id: root

    function takeFocus() {
        chart.forceActiveFocus(Qt.TabFocusReason)
    }

    title: qsTr("Where the logs end")
    remark: postMortem.verdict.divergence
    remarkColor: postMortem.verdict.diverges ? Theme.color.warning : Theme.color.dim
    remarkMargin: enterHint.visible ? enterHint.width + Theme.gap : 0
    implicitHeight: writes.y + writes.implicitHeight + 5 * Theme.u

    KeyHint {
        id: enterHint
        x: root.width - root.inset - width
        y: (root.headingHeight + 3 * Theme.u - height) / 2
        visible: root.activeFocus
        keys: "Enter"
        text: qsTr("Open in WAL")
    }
    LogChart {
        id: chart
        objectName: "logChart"
        x: root.inset
        y: root.headingHeight - 2 * Theme.u
        width: root.innerWidth
        postMortem: root.postMortem
        rowHeight: Math.round((root.compact || root.postMortem.members.count > 3 ? 2.2 : 2.7) * Theme.smallSize)
        activeFocusOnTab: true
        Accessible.role: Accessible.Chart
        Accessible.name: root.title
        Accessible.description: cursorText
        Keys.onShortcutOverride: event => {
            event.accepted = event.modifiers === Qt.NoModifier
                && [Qt.Key_Left, Qt.Key_Right, Qt.Key_Home, Qt.Key_End].includes(event.key)
        }
        Keys.onLeftPressed: moveCursor(0, -1)
        Keys.onRightPressed: moveCursor(0, 1)
        Keys.onUpPressed: moveCursor(-1, 0)
        Keys.onDownPressed: moveCursor(1, 0)
        Keys.onReturnPressed: openCursor()
        Keys.onEnterPressed: openCursor()
        Keys.onPressed: event => {
            event.accepted = event.key === Qt.Key_Home || event.key === Qt.Key_End
            if (event.accepted)
                moveCursor(0, event.key === Qt.Key_Home ? -1e6 : 1e6)
        }

        MouseArea {
            id: mouse
            anchors.fill: parent
            hoverEnabled: true
            onClicked: if (chart.moveCursorTo(Qt.point(mouseX, mouseY))) chart.forceActiveFocus()
            onDoubleClicked: if (chart.moveCursorTo(Qt.point(mouseX, mouseY))) chart.openCursor()
        }
        ScrollGesture {
            insidePage: true
            stepSize: chart.columnWidth
            stepsPerNotch: 1
            onScrolled: steps => chart.scrollBy(steps)
        }
        Hint {
            place: width => Qt.point(mouse.mouseX - width / 2, mouse.mouseY + 1.5 * Theme.gapLarge)
            text: mouse.containsMouse ? chart.textAt(Qt.point(mouse.mouseX, mouse.mouseY)) : ""
            shown: text.length > 0
        }
    }
    ThinScrollBar {
        id: scrollBar
        x: chart.x
        y: chart.y + chart.height
        width: chart.width
        orientation: Qt.Horizontal
        size: chart.scrollSize
        position: chart.scrollPosition
        onPositionChanged: if (pressed) chart.scrollTo(position)
    }
    WritesTable {
        id: writes
        x: 6 * Theme.u
        y: scrollBar.y + (scrollBar.visible ? scrollBar.height : root.compact ? 0 : 5 * Theme.u)
        width: root.width - 2 * x
        height: root.height - y - 5 * Theme.u
        postMortem: root.postMortem
        compact: root.compact
    }
}
