// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How large a member's store is, as one bar to the scale of its quota, and what the colours mean.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property StorageView view
    readonly property storeUsage bar: view.bar

    spacing: Theme.gap

    Item {
        id: figures
        readonly property bool beside: sizes.width + quota.implicitWidth + Theme.gap <= width  // else the quota stands below
        width: parent.width
        height: sizes.height + (beside || !quota.visible ? 0 : quota.height)
        Row {
            id: sizes
            spacing: Theme.gapSmall
            TextLabel { text: root.view.silent ? qsTr("size on disk") : qsTr("size"); quiet: true }
            TextLabel { text: root.view.size(root.bar.size); isData: true; fixed: true; font.weight: Font.DemiBold; rightPadding: Theme.gap }
            TextLabel { visible: !root.view.silent; text: qsTr("in use"); quiet: true }
            TextLabel { visible: !root.view.silent; text: root.view.size(root.bar.used); isData: true; fixed: true; font.weight: Font.DemiBold }
        }
        TextLabel {
            id: quota
            x: figures.beside ? figures.width - width : 0
            y: figures.beside ? 0 : sizes.height
            visible: root.view.quota > 0
            text: root.view.toQuota ? qsTr("quota: %1").arg(root.view.size(root.view.quota))
                                    : qsTr("quota: %1 (under 5% used)").arg(root.view.size(root.view.quota))
            color: root.view.nearlyFull ? Theme.color.danger : Theme.color.text
        }
    }
    FillBar {
        width: parent.width
        height: 26 * Theme.u
        bar: root.bar
        bytes: root.view.scale
        limit: root.view.toQuota ? root.view.quota / root.view.scale : 0
        Accessible.role: Accessible.ProgressBar
        Accessible.name: qsTr("In use: %1 of %2").arg(root.view.size(root.bar.used)).arg(root.view.size(root.view.scale))
    }
    Flow {
        width: parent.width
        spacing: Theme.gap
        visible: root.view.counted
        Repeater {
            model: 4
            Row {
                id: sign
                required property int index
                // Page overhead is shared out in proportion, so only the free pages are exact.
                readonly property string bytes: (index < 3 ? "≈" : "") + root.view.size([root.bar.newest, root.bar.old, root.bar.other, root.bar.free][index])
                spacing: Theme.gapSmall
                FillBar {
                    anchors.verticalCenter: parent.verticalCenter
                    width: 14 * Theme.u
                    height: 12 * Theme.u
                    framed: sign.index === 3
                    bytes: 1
                    bar: sample(sign.index)
                }
                TextLabel {
                    text: [qsTr("latest: %1"), qsTr("old: %1"), qsTr("other: %1"), qsTr("free: %1")][sign.index].arg(String(sign.bytes))
                    quiet: true
                    font.pixelSize: Theme.smallSize
                }
            }
        }
    }
    TextLabel {
        width: parent.width
        visible: text.length > 0
        text: root.view.crowded ? qsTr("Almost all of the space is used by the latest versions of keys. Delete unneeded keys and then compact, or restart the nodes with a larger quota.")
            : root.view.nearlyFull && root.view.alarms.count === 0 ? qsTr("The store is full or nearly full. A write that exceeds the quota will be rejected.") : ""
        color: Theme.color.warning
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    TextLabel {
        width: parent.width
        visible: !root.view.whole
        text: root.view.silent ? qsTr("%1 is not responding. Storage usage is available only for running nodes.").arg(root.view.member)
            : root.view.quota > 0 ? qsTr("These sizes come from Status.")
            : qsTr("These sizes come from Status, which has no quota before etcd 3.6.")
        quiet: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
}
