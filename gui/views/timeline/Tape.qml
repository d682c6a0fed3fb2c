// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The tape with its texts, the names of its lanes, and what the pointer does to it: drag to scrub, wheel to zoom.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Timeline
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property Session session
    property alias thin: strip.thin
    property alias axis: strip.axis
    property alias hits: strip.hits
    readonly property string foldedText: strip.foldedText

    function showAll() { strip.showAll() }
    function mark() {
        const at = root.session.player.time
        if (root.session.marks.nameAt(at).length === 0) root.session.marks.set(at)
        markField.edit(at)
    }

    Item {
        id: names
        readonly property real textSize: Math.min(Theme.smallSize, Math.max(9, strip.laneHeight * 0.9))
        readonly property var shortNames: Array.from(
            strip.fittingNames(root.session.roster.laneNames, textSize, Math.min(root.width / 7, 10 * textSize)))
        readonly property real longest: Math.max(0, ...shortNames.map(name => name.length)) * 0.62 * textSize
        visible: !strip.thin
        width: visible ? Math.max(42 * Theme.u, Math.max(clientsMetrics.width, longest) + Theme.gap + 2) : 0
        height: parent.height
        Repeater {
            model: root.session.roster.laneNames
            TextLabel {
                required property int index
                required property string modelData
                width: names.width - Theme.gap
                y: strip.lanesTop + index * strip.laneHeight
                height: strip.laneHeight
                horizontalAlignment: Text.AlignRight
                text: names.shortNames[index] ?? modelData
                isData: true
                fixed: true
                font.pixelSize: names.textSize
                color: root.session.roster.marked === modelData ? Theme.color.accent : Theme.color.dim
                MouseArea { anchors.fill: parent; onClicked: root.session.roster.select(parent.modelData) }
            }
        }
        TextMetrics { id: clientsMetrics; font: clientsName.font; text: clientsName.text }
        TextLabel {
            id: clientsName
            width: names.width - Theme.gap
            horizontalAlignment: Text.AlignRight
            font.pixelSize: names.textSize
            y: strip.clientsTop
            height: strip.laneHeight * 1.3
            text: qsTr("clients")
            quiet: true
        }
    }

    TimelineItem {
        id: strip
        anchors { left: names.right; right: parent.right; top: parent.top; bottom: parent.bottom }
        session: root.session
        tapeHeight: Math.round(Theme.smallSize * 1.7)

        TapeTexts { anchors.fill: parent; tape: strip; session: root.session }
        // While the playhead is held at one of the two ends, the view moves on with it.
        Timer {
            interval: 80
            repeat: true
            running: area.pressed && area.fingerX < 0 && !area.mapping && (area.mouseX < strip.width * 0.05 || area.mouseX > strip.width * 0.95)
            onTriggered: strip.scrubTo(Math.max(0, Math.min(area.mouseX, strip.width)))
        }
        PinchGesture { onZoomed: (factor, x) => strip.zoomBy(factor, x) }
        MouseArea {
            id: area
            property bool mapping: false
            property real fingerX: -1  // where a finger is resting that may still begin a pinch
            property string hoverText

            function refresh() { hoverText = containsMouse ? strip.textAt(mouseX, mouseY) : "" }
            function take(x: real) {
                if (mapping) strip.mapTo(x)
                else strip.scrubTo(x)
            }

            anchors.fill: parent
            hoverEnabled: true
            onPressed: mouse => {
                mapping = strip.inMap(mouse.y)
                fingerX = mouse.source === Qt.MouseEventSynthesizedByQt ? mouse.x : -1
                if (fingerX < 0) take(mouse.x)
            }
            onReleased: mouse => { if (fingerX >= 0) take(mouse.x) }
            onPositionChanged: mouse => {
                refresh()
                if (Math.abs(mouse.x - fingerX) > 40) fingerX = -1
                if (pressed && fingerX < 0) take(mouse.x)
            }
            onExited: refresh()
            Connections {
                target: root.session
                enabled: area.containsMouse  // the tape moves under it
                function onFrameAdvanced() { area.refresh() }
            }
            onWheel: wheel => {
                const turn = wheel.angleDelta.y !== 0 ? wheel.angleDelta.y : -wheel.angleDelta.x
                if (wheel.modifiers & Qt.ShiftModifier || wheel.angleDelta.y === 0) strip.panBy(-turn)
                else strip.zoomBy(Math.pow(1.0018, -turn), wheel.x)
            }
        }
        MarkNames { anchors.fill: parent; tape: strip; session: root.session; onEditAsked: at => markField.edit(at) }
        BranchFlags { anchors.fill: parent; tape: strip; session: root.session }
        PlayheadSign { tape: strip; session: root.session }
        MarkField { id: markField; tape: strip; session: root.session }
        Rectangle {
            visible: area.containsMouse && area.hoverText.length > 0 && !markField.visible
            x: Math.max(0, Math.min(area.mouseX + 12, strip.width - width))
            y: Math.max(0, Math.min(area.mouseY - height - 4, strip.height - height))
            width: hoverLabel.implicitWidth + 2 * Theme.gap
            height: hoverLabel.implicitHeight + Theme.gapSmall
            radius: Theme.radiusSmall
            color: Theme.color.hover
            border.color: Theme.color.strongLine
            TextLabel { id: hoverLabel; anchors.centerIn: parent; text: area.hoverText; fixed: true; font.pixelSize: Theme.smallSize }
        }
    }
}
