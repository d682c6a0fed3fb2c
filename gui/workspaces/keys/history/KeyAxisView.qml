// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This item shows the history of a key on a revision axis. A click chooses B, and Shift+click chooses A. The flag marks
// the "as of" revision and can be dragged.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property KeyHistory history
    property bool held: false
    readonly property real middle: labels.height + badge + 14 * Theme.u
    readonly property real badge: Theme.smallSize * 1.5
    signal moved(real revision)  // the flag

    // An argument is 0 if it is unknown, or if the key has not been deleted.
    function generationLabel(number: int, created: real, deleted: real): string {
        const from = String(created), to = String(deleted)
        if (created === 0)
            return deleted === 0 ? "" : qsTr("deleted at revision %1").arg(to)
        if (number === 0)
            return deleted === 0 ? qsTr("created at %1").arg(from) : qsTr("revisions %1 to %2").arg(from).arg(to)
        return deleted === 0 ? qsTr("generation %1 · from %2").arg(number).arg(from)
                             : qsTr("generation %1 · %2 to %3").arg(number).arg(from).arg(to)
    }

    implicitHeight: middle + 14 * Theme.u + Theme.smallSize * 1.7 + 6
    activeFocusOnTab: true
    Accessible.role: Accessible.Slider
    Accessible.name: qsTr("History of %1").arg(history.keyText)
    Keys.onLeftPressed: history.step(-1)
    Keys.onRightPressed: history.step(1)

    Rectangle {  // the keyboard is here
        anchors.fill: parent
        visible: root.activeFocus
        color: "transparent"
        radius: Theme.radiusSmall
        border.width: 1
        border.color: Theme.color.accent
    }
    KeyAxisItem {
        id: axis
        anchors.fill: parent
        clip: true
        history: root.history
        pitch: Math.max(42 * Theme.u / 13, (String(root.history.lastChange).length + 1) * 0.6) * Theme.smallSize
        line: root.middle
        size: 22 * Theme.u
        digitWidth: Theme.smallSize * 0.62
    }

    Item {
        id: labels
        width: parent.width - (pager.visible ? pager.width : 0)
        height: Theme.smallSize * 1.4
        TextLabel {
            id: compacted
            visible: axis.horizon > 0
            width: Math.min(implicitWidth, parent.width * 0.6)
            x: axis.horizon + (axis.horizon > width + Theme.gapSmall
                                       ? -width - Theme.gapSmall : Theme.gapSmall)
            text: qsTr("compacted at %1").arg(String(root.history.compactRevision))
            color: Theme.color.warning
            font.pixelSize: Theme.smallSize
        }
        Repeater {
            model: axis.bands
            TextLabel {
                id: band
                required property axisBandRow row
                readonly property real free: Math.max(compacted.visible ? compacted.x + compacted.width + Theme.gap : 0,
                                                      row.previousEnd < 0 ? 0 : row.previousEnd + Theme.gap)
                // The label of the current generation may start before its band, which is often short.
                readonly property real least: row.deleted !== 0 ? labels.width
                    : labels.width - full.advanceWidth - Theme.gapSmall - 1
                x: Math.max(Math.min(band.row.from - 10 * Theme.u, least), free)
                width: Math.max(0, Math.min(band.row.to, labels.width) - x - Theme.gapSmall)
                visible: width > 5 * Theme.smallSize
                text: full.advanceWidth <= width || row.number === 0 ? full.text : qsTr("Generation %1").arg(row.number)
                elide: row.number === 0 ? Text.ElideRight : Text.ElideMiddle  // the number stays visible
                quiet: band.row.deleted !== 0
                font.pixelSize: Theme.smallSize

                TextMetrics {
                    id: full
                    font: band.font
                    text: root.generationLabel(band.row.number, band.row.created, band.row.deleted)
                }
            }
        }
    }

    Repeater {
        model: axis.marks
        Item {
            id: mark
            required property axisMarkRow row
            readonly property string kind: row.kind
            readonly property string side: kind !== "put" ? ""
                : row.revision === root.history.b ? "B" : row.revision === root.history.a ? "A" : ""
            x: row.x - width / 2
            width: 40 * Theme.u
            y: labels.height
            height: root.height - y
            Accessible.role: Accessible.Button
            Accessible.name: kind === "delete" ? qsTr("deleted at revision %1").arg(String(row.revision))
                : qsTr("version %1, revision %2").arg(row.version).arg(String(row.revision))
            Accessible.onPressAction: root.history.chooseB(row.revision)

            SideBadge {
                anchors.horizontalCenter: parent.horizontalCenter
                y: -2
                side: mark.side
            }
            TextLabel {
                anchors.horizontalCenter: parent.horizontalCenter
                y: root.middle - mark.y - height / 2
                visible: mark.kind !== "delete"
                text: mark.row.version < 0 ? "?" : mark.row.version
                isData: true
                fixed: true
                color: mark.side === "B" ? Theme.color.onAccent : mark.kind === "gone" ? Theme.color.dim
                    : Theme.color.text
                font.pixelSize: Math.floor(Theme.smallSize * Math.min(1, axis.maxDigits / text.length))
                font.weight: Font.DemiBold
            }
            TextLabel {
                anchors.horizontalCenter: parent.horizontalCenter
                y: root.middle - mark.y + 13 * Theme.u
                text: mark.row.revision
                isData: true
                fixed: true
                quiet: mark.kind !== "delete" && mark.side.length === 0
                color: mark.kind === "delete" ? Theme.color.danger : quiet ? Theme.color.dim : Theme.color.text
                font.pixelSize: Theme.smallSize
            }
            HoverHandler { id: hover; cursorShape: mark.kind === "put" ? Qt.PointingHandCursor : Qt.ArrowCursor }
            Hint {
                text: mark.kind === "gone"
                    ? qsTr("This version was written at revision %1 and later removed by compaction.")
                        .arg(String(mark.row.revision))
                    : mark.row.kept
                    ? qsTr("Compaction kept this version because it was the key’s current version at revision %1.")
                        .arg(String(root.history.compactRevision))
                    : mark.kind === "delete" ? qsTr("Deleted at revision %1").arg(String(mark.row.revision))
                    : qsTr("Click to show this value. Shift+click to compare it with the version marked B.")
                shown: hover.hovered
            }
            TapHandler { acceptedModifiers: Qt.NoModifier; onTapped: root.history.chooseB(mark.row.revision) }
            TapHandler { acceptedModifiers: Qt.ShiftModifier; onTapped: root.history.chooseA(mark.row.revision) }
        }
    }

    Item {  // the flag: its pole stands at its left, so that the mark before it can be read
        id: flag
        visible: axis.flag >= 0 && axis.marks.count > 0
        x: Math.min(axis.flag, root.width - width)
        y: labels.height
        width: Math.max(flagText.implicitWidth + 2 * Theme.gap, 20)
        height: parent.height - y
        Rectangle {
            x: axis.flag - flag.x
            y: root.badge / 2
            width: 2
            height: parent.height - y - Theme.smallSize
            color: Theme.color.knob
        }
        Rectangle {
            width: parent.width
            height: root.badge
            radius: height / 2
            color: Theme.color.knob
            TextLabel {
                id: flagText
                anchors.centerIn: parent
                text: qsTr("as of %1").arg(String(root.history.asOf))
                color: Theme.color.window
                font.pixelSize: Theme.smallSize
                font.weight: Font.DemiBold
            }
        }
        MouseArea {
            preventStealing: true
            anchors.fill: parent
            cursorShape: Qt.SizeHorCursor
            onPositionChanged: event => root.moved(Math.max(1, axis.revisionAt(mapToItem(root, event.x, 0).x)))
        }
    }

    Row {  // what does not fit
        id: pager
        anchors { right: parent.right; top: parent.top }
        visible: axis.older > 0 || axis.shift > 0 || root.history.truncated
        IconButton {
            size: Theme.smallSize * 1.6
            text: "‹"
            enabled: axis.older > 0 || root.history.truncated
            hint: root.history.truncated ? qsTr("Show older changes. Only the most recent history is loaded.")
                                         : qsTr("%Ln older changes", "", axis.older)
            onClicked: axis.older > 0 ? axis.scroll(5) : root.history.loadOlder()
        }
        IconButton {
            size: Theme.smallSize * 1.6
            text: "›"
            enabled: axis.shift > 0
            hint: qsTr("%Ln newer changes", "", axis.shift)
            onClicked: axis.scroll(-5)
        }
    }
    ScrollGesture { stepSize: axis.pitch; stepsPerNotch: 1; onScrolled: steps => axis.scroll(-steps) }
}
