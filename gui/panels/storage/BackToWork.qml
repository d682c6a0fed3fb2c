// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The three steps after which a full store takes writes again. Each shows the store as it will be; only the next one is filled.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property StorageView view

    spacing: Theme.gapLarge

    // The first step is left out, because scrolling to it could hide the alarm before it has been read.
    KeepInView {
        id: nextStep
        item: root.view.next === 2 ? defragmentStep : root.view.next === 3 ? disarmStep : null
    }
    // The result of the previous step can arrive later, and moves the next one down.
    onYChanged: nextStep.revealLater()
    onHeightChanged: nextStep.revealLater()

    Dialog {
        id: compactQuestion
        property real revision
        title: qsTr("Compact to revision %1?").arg(String(revision))
        body: !root.view.counted ? qsTr("Every node will discard old versions and keep only the latest version of each key. Reads and watches at earlier revisions will be rejected.")
            : qsTr("Every node will discard old versions (about %1) and keep only the latest version of each key. Reads and watches at earlier revisions will be rejected.")
            .arg(root.view.size(root.view.bar.old))
        yes: qsTr("Compact")
        danger: true
        onAccepted: root.view.compact(revision)
    }
    Dialog {
        id: defragmentQuestion
        property string member
        title: qsTr("Defragment %1?").arg(member)
        body: qsTr("%1 will rewrite its store to a new file, leaving out the free pages. The node cannot apply entries until the rewrite finishes. Other nodes are not affected.").arg(member)
        yes: qsTr("Defragment")
        danger: true
        onAccepted: root.view.defragment(member)
    }

    PanelHead {
        width: parent.width
        minor: true
        title: root.view.alarms.count > 0 ? qsTr("Recover") : qsTr("Reclaim space")
        note: qsTr("estimate for %1").arg(root.view.member)
    }
    StorageStep {
        width: parent.width
        number: 1
        title: qsTr("Compact to revision %1").arg(String(root.view.newest))
        effect: !root.view.counted ? qsTr("Discards old versions of keys. The space saved is shown afterward.")
            : possible ? qsTr("In use: %1 → %2. The file size does not change.").arg(root.view.size(root.view.bar.used)).arg("≈" + root.view.size(root.view.afterCompaction.used))
                         : qsTr("Nothing has been written since the last compaction.")
        bar: root.view.afterCompaction
        bytes: root.view.scale
        brought: root.view.compactionBrought
        button: qsTr("Compact…")
        isNext: root.view.next === 1
        possible: root.view.compactable
        onChosen: { compactQuestion.revision = root.view.newest; compactQuestion.open() }
    }
    StorageStep {
        id: defragmentStep
        width: parent.width
        number: 2
        title: qsTr("Defragment one node at a time")
        effect: root.view.remote ? qsTr("Use etcdctl to defragment a remote member.")
            : !root.view.known ? qsTr("Returns the store’s free pages to the file system.")
            : qsTr("Size: %1 → %2.").arg(root.view.size(root.view.bar.size)).arg("≈" + root.view.size(root.view.afterDefragmentation.size))
        bar: root.view.afterDefragmentation
        bytes: root.view.scale
        brought: root.view.defragmentationBrought
        isNext: root.view.next === 2
        Flow {
            width: parent.width
            spacing: Theme.gapSmall
            Repeater {
                model: root.view.members
                PushButton {
                    required property storeSizeRow row
                    implicitHeight: Theme.controlHeight * 0.85
                    implicitWidth: contentItem.implicitWidth + 2 * Theme.gap
                    text: !row.up ? row.name
                        : row.size > 0 ? qsTr("Defragment %1 (%2)").arg(row.name).arg(root.view.size(row.size))
                                       : qsTr("Defragment %1").arg(row.name)
                    isData: !row.up
                    enabled: row.up && !root.view.remote
                    primary: root.view.next === 2 && (row.full || row.name === root.view.member && !root.view.anyFull)
                    hint: !row.up ? qsTr("%1 is not responding").arg(row.name)
                        : row.size > 0 ? qsTr("Defragment %1 (frees %2)").arg(row.name).arg(root.view.size(row.free))
                                       : ""
                    onClicked: { defragmentQuestion.member = row.name; defragmentQuestion.open() }
                }
            }
        }
    }
    StorageStep {
        id: disarmStep
        width: parent.width
        number: 3
        title: qsTr("Disarm the alarm")
        effect: root.view.alarms.count > 0 ? qsTr("Writes are rejected until the alarm is disarmed.") : qsTr("No alarms are active.")
        button: qsTr("Disarm")
        isNext: root.view.next === 3
        possible: root.view.alarms.count > 0
        onChosen: root.view.disarm()
    }
}
