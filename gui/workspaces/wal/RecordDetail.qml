// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The chosen record: its bytes with their meaning, its link in the chain of CRCs, how the hard state went on, and what
// becomes of a damaged copy.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

Column {
    id: root

    required property RecordList list
    required property WalModel log
    required property DiskMoment moment
    required property RecordBytes bytes
    readonly property real toldBottom: damage.toldBottom > 0 ? damage.y + damage.toldBottom : 0  // of what became of a damaged copy
    function holdByte() {
        if (view.held < 0)
            view.hold(Math.floor(bytes.size / 2))
    }

    spacing: Theme.gap

    Flow {
        width: parent.width
        spacing: Theme.gap
        TextLabel {
            rightPadding: Theme.gap
            text: qsTr("Record %1, at %2").arg(root.bytes.number).arg(root.bytes.offset)
            font.weight: Font.DemiBold
            Accessible.role: Accessible.Heading
            Accessible.name: text
        }
        Repeater {
            model: [qsTr("length"), qsTr("type"), qsTr("crc"), qsTr("data"), qsTr("padding")]
            Row {
                id: sign
                required property int index
                required property string modelData
                height: 1.35 * Theme.bodySize
                spacing: Theme.gapSmall
                Rectangle {
                    anchors.verticalCenter: parent.verticalCenter
                    width: 0.8 * Theme.smallSize
                    height: width
                    radius: 2 * Theme.u
                    color: sign.index === 4 ? "transparent" : view.inks[sign.index]
                    HatchArea { anchors.fill: parent; visible: sign.index === 4; spacing: 4 * Theme.u; color: Theme.color.dim }
                }
                TextLabel { height: parent.height; text: sign.modelData; quiet: true; font.pixelSize: Theme.smallSize }
            }
        }
    }
    BytesView { id: view; width: parent.width; height: implicitHeight; bytes: root.bytes }
    Row {
        width: parent.width
        height: 1.3 * Theme.smallSize
        spacing: Theme.gap
        TextLabel { text: root.bytes.bits; isData: true; fixed: true; font.pixelSize: Theme.smallSize }
        TextLabel { width: parent.width - x; text: root.bytes.pointed < 0 ? qsTr("Hover over a byte to see its bits.") : root.bytes.bitsText; quiet: true; font.pixelSize: Theme.smallSize }
    }
    SecretButton { bytes: root.bytes }
    DamageBox {
        id: damage
        width: parent.width
        bytes: root.bytes
        held: view.held
    }
    Grid {
        id: grid
        width: parent.width
        columns: width < 34 * Theme.bodySize ? 1 : 2
        columnSpacing: Theme.gapLarge
        rowSpacing: Theme.gap
        readonly property real half: (width - (columns - 1) * columnSpacing) / columns

        ChainView {
            width: grid.half
            brief: false
            details: RecordDetails { list: root.list; tree: RecordTree { bytes: root.bytes } }
            onRecordRequested: record => root.log.choose(record)
        }
        Column {
            width: grid.half
            spacing: Theme.gapSmall
            Row {
                width: parent.width
                spacing: Theme.gap
                TextLabel { id: name; text: "HardState"; isData: true; font.weight: Font.DemiBold }
                TextLabel {
                    width: parent.width - x
                    height: name.height
                    text: plot.summary
                    quiet: true
                    font.pixelSize: Theme.smallSize
                }
            }
            StatePlot {
                id: plot
                x: Math.max(most.width, least.width) + Theme.gapSmall
                width: parent.width - x
                height: 62 * Theme.u
                log: root.log
                moment: root.moment
                Accessible.role: Accessible.Graphic
                Accessible.name: qsTr("Plot of the commit index and term at each record")
                MouseArea { anchors.fill: parent; onClicked: event => root.log.choose(plot.recordAt(event.x)) }
                // The commit indexes at the ends of its scale.
                TextLabel { id: most; anchors.right: parent.left; anchors.rightMargin: Theme.gapSmall; text: plot.lastCommit; isData: true; quiet: true; font.pixelSize: Theme.smallSize }
                TextLabel { id: least; anchors.right: parent.left; anchors.rightMargin: Theme.gapSmall; y: plot.height - 12 * Theme.u - height / 2; text: plot.firstCommit; isData: true; quiet: true; font.pixelSize: Theme.smallSize }
            }
        }
    }
}
