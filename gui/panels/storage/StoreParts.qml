// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What fills a store: its keys by what they begin with, the largest part first.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property StorageView view

    visible: view.parts.count > 0 || view.progress >= 0

    TableHead {
        id: head
        visible: root.view.parts.count > 0
        width: parent.width
        inset: 0
        columns: [{title: qsTr("Usage by prefix")}, {title: "", width: 50, from: 360}, {title: qsTr("keys"), width: 62, right: true, from: 480},
                  {title: qsTr("latest"), width: 78, right: true}, {title: qsTr("old"), width: 78, right: true}]
    }
    Repeater {
        model: root.view.parts
        Item {
            id: part
            required property storePartRow row
            width: root.width
            height: Theme.bodySize * 1.7
            Accessible.role: Accessible.Row
            Accessible.name: qsTr("%1: %2").arg(row.prefix).arg(root.view.size(row.bar.used))
            TableCell {
                at: head.places[0]
                text: part.row.prefix.length > 0 ? part.row.prefix : qsTr("other keys")
                isData: part.row.prefix.length > 0
                fixed: isData
                elide: Text.ElideMiddle
            }
            FillBar {
                x: head.places[1].x
                anchors.verticalCenter: parent.verticalCenter
                width: head.places[1].width
                height: 10 * Theme.u
                framed: false
                bytes: root.view.largestPart
                bar: part.row.bar
            }
            TableCell { at: head.places[2]; text: part.row.keys.toFixed(0); isData: true; fixed: true; quiet: true; font.pixelSize: Theme.smallSize }
            TableCell { at: head.places[3]; text: root.view.size(part.row.bar.newest); isData: true; fixed: true; font.pixelSize: Theme.smallSize }
            TableCell { at: head.places[4]; text: root.view.size(part.row.bar.old); isData: true; fixed: true; font.pixelSize: Theme.smallSize }
        }
    }
    TextLabel {
        width: parent.width
        visible: text.length > 0
        text: root.view.partsNote
        quiet: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        id: counting
        width: parent.width
        visible: root.view.progress >= 0
        text: qsTr("Counting keys by prefix… %1%").arg(Math.floor(100 * root.view.progress))
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    Rectangle {
        width: parent.width
        height: 4 * Theme.u
        visible: counting.visible
        color: Theme.color.track
        Accessible.role: Accessible.ProgressBar
        Accessible.name: counting.text
        Rectangle {
            width: parent.width * Math.max(0, root.view.progress)
            height: parent.height
            color: Theme.color.accent
        }
    }
}
