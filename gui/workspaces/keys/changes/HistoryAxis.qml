// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HistoryAxis shows where each stretch of the history comes from. Dragging moves the nearer of A and B.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property ChangeList changes
    readonly property var spans: changes.spans
    readonly property real spanWidth: width / Math.max(1, spans.length)

    // Each span gets the same width, because their lengths can differ by millions of revisions.
    function xOf(revision: real): real {
        const share = span => Math.max(0, Math.min(1, (revision - span.from) / (span.to - span.from)))
        return spanWidth * Array.from(spans).reduce((sum, span) => sum + share(span), 0)
    }
    function revisionAt(x: real): real {
        const index = Math.max(0, Math.min(spans.length - 1, Math.floor(x / spanWidth))), span = spans[index]
        const share = span.source === "none" ? 1 : Math.max(0, Math.min(1, x / spanWidth - index))
        return Math.round(span.from + share * (span.to - span.from))
    }

    implicitHeight: Math.round(4 * Theme.smallSize)

    Repeater {
        model: root.spans
        Item {
            id: span
            required property int index
            required property var modelData
            readonly property string source: modelData.source
            readonly property color ink: source === "store" ? Theme.color.accent : source === "none" ? Theme.color.dim
                : source === "gap" ? Theme.color.warning : Theme.color.vote

            x: index * root.spanWidth
            width: root.spanWidth
            height: root.height

            Rectangle {
                width: 1
                height: parent.height
                visible: span.index > 0
                color: Theme.color.strongLine
            }
            Rectangle {
                anchors.verticalCenter: parent.verticalCenter
                width: parent.width
                height: span.source === "none" || span.source === "gap" ? 1 : 4 * Theme.u
                color: span.ink
            }
            SmallText {
                x: Theme.gap
                width: parent.width - x
                text: span.modelData.title
                color: span.ink
                fontSizeMode: Text.HorizontalFit
                minimumPixelSize: 10
                font.weight: Font.DemiBold
            }
            SmallText {
                x: Theme.gap
                width: parent.width - x
                anchors.bottom: parent.bottom
                text: span.source === "none" ? ""
                    : (span.source === "store" && span.index > 0 ? qsTr("Compacted at %1") : qsTr("From %1"))
                        .arg(String(span.modelData.from))
                quiet: true
                fontSizeMode: Text.HorizontalFit
                minimumPixelSize: 10
            }
        }
    }
    Repeater {
        model: ["A", "B"]
        SideBadge {
            id: badge
            required property string modelData
            readonly property bool dragged: pointer.pressed && pointer.side === side
            x: root.xOf(dragged ? pointer.revision : side === "A" ? root.changes.a : root.changes.b) - width / 2
            y: (root.height - height) / 2
            side: modelData
            Hint {
                text: String(pointer.revision)
                isData: true
                shown: badge.dragged
            }
        }
    }
    MouseArea {
        id: pointer
        property string side
        readonly property real revision: root.spans.length > 0 ? root.revisionAt(mouseX + x) : 0
        anchors.fill: parent
        anchors.leftMargin: -Theme.gap
        anchors.rightMargin: -Theme.gap
        onPressed: side = 2 * (mouseX + x) < root.xOf(root.changes.a) + root.xOf(root.changes.b) ? "A" : "B"
        onReleased: {
            if (side === "A")
                root.changes.from = Math.min(revision, root.changes.b)
            else
                root.changes.to = revision < root.changes.store.revision ? Math.max(revision, root.changes.a) : 0
        }
    }
}
