// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This control sets how many versions of the key the store keeps. Hovering over a number says what would be discarded.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property KeyHistory history
    required property KeyActs acts
    readonly property list<int> numbers: [0, 10, 5, 3]

    // "38 and 31 stay": what is left of the versions that are stored now.
    function effect(versions: int): string {
        const stored = history.versionsStored()
        if (versions === 0)
            return qsTr("Every version is kept until the store is compacted.")
        const kept = Array.from(history.keptWith(versions))
        const gone = stored - kept.length
        if (history.truncated && gone > 0)
            return qsTr("At least %1 versions will be discarded. History before revision %2 will no longer be "
                + "readable.")
                .arg(gone).arg(String(kept.length > 0 ? kept[kept.length - 1] : history.newest))
        return gone <= 0 ? qsTr("Only %Ln versions are stored, so nothing will be discarded yet.", "", stored)
                         : qsTr("%Ln versions will be discarded. History before revision %1 will no longer be "
                             + "readable.", "", gone).arg(kept.length > 0 ? kept[kept.length - 1] : history.newest)
    }

    height: Math.max(choice.height, 2.6 * Theme.smallSize)  // two lines of what it does
    TextLabel {
        id: name
        anchors.verticalCenter: parent.verticalCenter
        text: qsTr("Versions to keep")
        font.pixelSize: Theme.smallSize
    }
    Segments {
        id: choice
        x: name.width + Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        property int pointed: pointer.hovered
            ? Math.min(3, Math.max(0, Math.floor(pointer.point.position.x / width * 4))) : -1
        width: 150 * Theme.u
        height: Theme.controlHeight * 0.85
        choices: [qsTr("all"), "10", "5", "3"]
        current: root.history.keepVersions < 0 ? -1 : Array.from(root.numbers).indexOf(root.history.keepVersions)
        onChosen: index => dialog.ask(root.numbers[index])
        HoverHandler { id: pointer }
    }
    TextLabel {
        x: choice.x + choice.width + Theme.gap
        width: root.width - x
        anchors.verticalCenter: parent.verticalCenter
        text: choice.pointed >= 0 ? root.effect(root.numbers[choice.pointed])
            : root.history.keepVersions > 0 ? qsTr("The newest %Ln versions are kept.", "", root.history.keepVersions)
                : ""
        quiet: true
        wrapMode: Text.Wrap
        maximumLineCount: 2
        font.pixelSize: Theme.smallSize
    }
    Dialog {
        id: dialog
        property int versions: 0
        yes: versions === 0 ? qsTr("Keep all") : qsTr("Keep %1").arg(versions)
        onAccepted: root.acts.act()
        function ask(versions: int) {
            dialog.versions = versions
            danger = versions > 0
            title = versions === 0 ? qsTr("Keep all versions of %1?").arg(root.history.shortText)
                : qsTr("Keep %1 versions of %2?").arg(versions).arg(root.history.shortText)
            body = qsTr("The key will be rewritten with this version limit. %1").arg(root.effect(versions))
            command = root.acts.keepVersions(root.history.key, versions)
            open()
        }
    }
}
