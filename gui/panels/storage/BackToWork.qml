// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The three steps after which a full store takes writes again. Each shows the store as it will be; only the next one is filled.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Panels
import Raftarium.Theme

Column {
    id: root

    required property StorageView view

    spacing: Theme.gapLarge

    Dialog {
        id: compactQuestion
        property real revision
        title: qsTr("Compact to revision %1?").arg(String(revision))
        body: !root.view.counted ? qsTr("All members remove old versions of keys. The newest version of each key stays. Reads at revisions before it, and watches from there, are refused afterwards.")
            : qsTr("All members remove old versions of keys, about %1. The newest version of each key stays. Reads at revisions before it, and watches from there, are refused afterwards.")
            .arg(root.view.size(root.view.bar.old))
        yes: qsTr("Compact")
        danger: true
        onAccepted: root.view.compact(revision)
    }
    Dialog {
        id: defragmentQuestion
        property string member
        title: qsTr("Defragment %1?").arg(member)
        body: qsTr("%1 writes its store into a new file without free pages. Until that is done it applies nothing. The others go on.").arg(member)
        yes: qsTr("Defragment")
        danger: true
        onAccepted: root.view.defragment(member)
    }

    PanelHead {
        width: parent.width
        minor: true
        title: root.view.alarms.count > 0 ? qsTr("Back to work") : qsTr("Make room")
        note: qsTr("forecast for %1").arg(root.view.member)
    }
    StorageStep {
        width: parent.width
        number: 1
        title: qsTr("Compact to revision %1").arg(String(root.view.newest))
        effect: !root.view.counted ? qsTr("Removes old versions of keys. How much they take is known afterwards.")
            : possible ? qsTr("In use: %1 → %2. The size stays.").arg(root.view.size(root.view.bar.used)).arg("≈" + root.view.size(root.view.afterCompaction.used))
                         : qsTr("Nothing was written since the last compaction.")
        bar: root.view.afterCompaction
        bytes: root.view.scale
        brought: root.view.compactionBrought
        button: qsTr("Compact…")
        isNext: root.view.next === 1
        possible: root.view.compactable
        onChosen: { compactQuestion.revision = root.view.newest; compactQuestion.open() }
    }
    StorageStep {
        width: parent.width
        number: 2
        title: qsTr("Defragment, one member at a time")
        effect: qsTr("Size: %1 → %2.").arg(root.view.size(root.view.bar.size)).arg("≈" + root.view.size(root.view.afterDefragmentation.size))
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
                    text: row.up ? qsTr("%1: %2").arg(row.name).arg(root.view.size(row.size)) : row.name
                    isData: !row.up
                    enabled: row.up
                    primary: root.view.next === 2 && (row.full || row.name === root.view.member && !root.view.anyFull)
                    hint: row.up ? qsTr("Defragment %1: %2 are free").arg(row.name).arg(root.view.size(row.free)) : qsTr("%1 does not answer").arg(row.name)
                    onClicked: { defragmentQuestion.member = row.name; defragmentQuestion.open() }
                }
            }
        }
    }
    StorageStep {
        width: parent.width
        number: 3
        title: qsTr("Disarm the alarm")
        effect: root.view.alarms.count > 0 ? qsTr("Until then writes stay refused.") : qsTr("No alarm is raised.")
        button: qsTr("Disarm")
        isNext: root.view.next === 3
        possible: root.view.alarms.count > 0
        onChosen: root.view.disarm()
    }
}
