// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyHeader names the selected key, and says what its value is and when it was written.
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme

Item {
    id: root

    required property KeyBrowser browser
    required property ValueLines lines
    property AsOfDoubts recovered  // null in the compact form
    property real inset: 1.5 * Theme.gap
    readonly property KeyHistory history: browser.history
    readonly property bool narrow: width < 800 * Theme.u
    readonly property string note: recovered?.keyNote && (!history.exists || recovered.keyDoubt) ? recovered.keyNote
        : history.missingRevision > 0
            ? qsTr("The version at revision %1 is not stored").arg(String(history.missingRevision))
        : history.written && history.b === 0 && history.error.length > 0 ? history.error
        : history.written && !history.exists && history.modified > 0
        ? qsTr("Deleted at revision %1").arg(String(history.modified))
        : !history.exists && history.asOf > 0 && history.asOf < history.compactRevision
        ? qsTr("Revision %1 has been compacted").arg(String(history.asOf))
        : history.written && !history.exists && history.asOf > 0 && history.knowsAsOf
        ? qsTr("Did not exist at revision %1").arg(String(history.asOf))
        : history.written && !history.confirmed ? qsTr("The history is incomplete: versions may be missing")
        : lines.shownBytes < lines.bytes
        ? qsTr("The recording contains only %1 of %Ln bytes", "", lines.bytes).arg(lines.shownBytes)
        : Array.of(revisions, lines.note).filter(part => part.length > 0).join(" · ")
    readonly property string revisions: !history.exists || history.version < 0 ? ""
        : (history.asOf > 0 ? qsTr("At revision %4: version %1 · created %2 · modified %3")
            : qsTr("Now: version %1 · created %2 · modified %3"))
            .arg(history.version).arg(String(history.created)).arg(String(history.modified))
            .replace("%4", String(history.asOf))
    readonly property bool hasLease: history.lease.length > 0 && history.asOf === 0

    implicitHeight: grid.implicitHeight + 2 * Theme.gap

    component Fact: Row {
        id: fact

        property string name
        property string value

        visible: value.length > 0
        spacing: Theme.gapSmall + 2

        TextLabel {
            text: fact.name
            isData: true
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        TextLabel {
            leftPadding: Theme.gap
            rightPadding: Theme.gap
            text: fact.value.slice(0, 60)
            isData: true
            color: Theme.color.accent
            font.pixelSize: Theme.smallSize
            font.weight: Font.DemiBold

            Rectangle {
                anchors.fill: parent
                z: -1
                radius: Theme.radiusSmall
                color: Theme.color.selection
            }
        }
    }

    LeaseClock {
        id: lease
        session: root.visible && root.hasLease ? root.browser.session : null
        lease: root.history.lease
    }
    ColumnLayout {
        id: grid
        x: root.inset
        y: Theme.gap
        width: root.width - 2 * x
        spacing: 2

        Item {
            id: title
            readonly property real room: width - copy.width - back.width
            Layout.fillWidth: true
            implicitHeight: copy.height

            Row {
                IconButton {
                    id: back
                    size: copy.size
                    text: "←"
                    hint: root.browser.detailed ? qsTr("Back to the whole store (Backspace)") : qsTr("Close")
                    onClicked: root.history.clear()
                }
                TextLabel {
                    width: Math.min(implicitWidth, title.room - name.width)
                    height: title.height
                    text: root.history.prefixText
                    isData: true
                    fixed: true
                    quiet: true
                    elide: Text.ElideMiddle
                    font.pixelSize: Theme.titleSize
                }
                TextLabel {
                    id: name
                    width: Math.min(implicitWidth, title.room * (root.history.prefixText.length > 0 ? 0.7 : 1))
                    height: title.height
                    text: root.history.nameText
                    isData: true
                    fixed: true
                    elide: Text.ElideMiddle
                    font.pixelSize: Theme.titleSize
                    font.weight: Font.DemiBold
                }
                CopyButton {
                    id: copy
                    hint: qsTr("Copy the key")
                    onClicked: Clip.copy(root.history.keyText)
                }
            }
        }
        Item {
            id: facts
            Layout.fillWidth: true
            implicitHeight: noteLabel.implicitHeight + 2
            clip: true

            Row {
                spacing: 1.5 * Theme.gap

                Fact {
                    name: qsTr("lease")
                    value: !root.hasLease ? "" : lease.seconds >= 0 ? qsTr("%1 s left").arg(lease.seconds)
                        : root.history.lease
                }
                Fact {
                    name: "kind"
                    value: root.lines.kind
                }
                Fact {
                    name: "apiVersion"
                    value: root.narrow ? "" : root.lines.apiVersion
                }
                TextLabel {
                    id: noteLabel
                    width: Math.max(1, facts.width - x)
                    text: root.note
                    quiet: true
                    font.pixelSize: Theme.smallSize

                    HoverHandler {
                        id: noteHover
                    }
                    Hint {
                        text: root.note
                        shown: noteHover.hovered && noteLabel.truncated
                    }
                }
            }
        }
        SmallText {
            objectName: "keyDoubt"
            Layout.fillWidth: true
            visible: text.length > 0
            text: root.recovered?.keyDoubt || (root.history.doubt.length === 0 ? ""
                : qsTr("Doubtful: this key’s latest state is a guess. It could also be %1.").arg(root.history.doubt))
            color: Theme.color.warning
            wrapMode: Text.Wrap
            maximumLineCount: 3
        }
    }
}
