// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExplanationPane explains the selected field, and says what the selected entry did.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme
import Raftarium.Wal

ScrollPane {
    id: root

    required property RecordDetails details
    required property RecordEffect effect
    required property bool low  // a field is then explained only once it is selected

    component Paragraph: WrappedLabel {
        visible: text.length > 0
        font.pixelSize: Theme.smallSize
    }
    component Section: Column {
        property alias title: heading.text
        property alias titleIsData: heading.isData

        width: parent.width
        spacing: 3 * Theme.u

        Rectangle {
            width: parent.width
            height: 1
            color: Theme.color.line
        }
        SmallText {
            id: heading
            width: parent.width
            height: Math.round(24 * Theme.u)
            font.weight: Font.DemiBold
            Accessible.role: Accessible.Heading
            Accessible.name: text
        }
    }

    keyboard: true
    contentHeight: column.height

    Connections {
        target: root.details.tree
        function onSelectionChanged() { root.scrollTo(0) }
    }
    Column {
        id: column
        width: root.innerWidth
        spacing: Theme.gap

        Section {
            visible: root.details.help.length > 0 && !(root.low && root.details.tree.selected < 0 && root.effect.fate)
            title: root.details.helpTitle
            titleIsData: true

            Paragraph {
                objectName: "fieldHelp"
                text: root.details.help
                quiet: true
            }
        }
        Section {
            visible: root.effect.fate.length > 0
            title: qsTr("What this entry did")

            Paragraph {
                objectName: "entryFate"
                text: root.effect.fate
                color: root.effect.lost ? Theme.color.danger
                     : root.effect.committed ? Theme.color.accent : Theme.color.warning
            }
            Paragraph {
                text: root.effect.fateAtPlayhead
                color: Theme.color.warning
            }
            Paragraph {
                objectName: "entryEffect"
                text: root.effect.text
            }
            Paragraph {
                text: root.effect.caveat
                color: root.effect.busy ? Theme.color.dim : Theme.color.warning
            }
            Repeater {
                model: root.effect.keys

                Item {
                    id: line
                    required property int index
                    required property keyEffectRow row
                    readonly property bool fits: link.width + Theme.gap + change.implicitWidth <= width

                    width: column.width
                    height: change.y + change.height

                    LinkText {
                        id: link
                        objectName: `changedKey-${line.index}`
                        width: Math.min(implicitWidth, line.width)
                        text: line.row.keyText
                        isData: true
                        checked: !root.effect.linksToKeys
                        hint: checked ? "" : qsTr("Show this key’s history")
                        onClicked: root.effect.openKey(line.index)
                    }
                    SpanLine {
                        id: change
                        x: line.fits ? link.width + Theme.gap : Theme.gapLarge
                        y: line.fits ? 0 : link.height
                        width: line.width - x
                        height: link.height
                        spans: line.row.spans

                        HoverHandler { id: hover }
                        Hint {
                            text: line.row.change
                            isData: true
                            shown: hover.hovered && change.implicitWidth > change.width
                        }
                    }
                }
            }
            LinkText {
                visible: root.effect.canListMore
                text: qsTr("Show more (%L1 left)").arg(root.effect.unlistedKeys)
                onClicked: root.effect.listMore()
            }
            Paragraph {
                text: root.effect.unlistedKeys === 0 || root.effect.canListMore ? ""
                    : qsTr("%L1 more are listed under Changes in the Keys workspace.").arg(root.effect.unlistedKeys)
                quiet: true
            }
            Paragraph {
                text: root.effect.client
                quiet: true
            }
            Flow {
                width: parent.width
                spacing: Theme.gap

                LinkText {
                    visible: root.effect.replacedBy >= 0
                    text: qsTr("Go to record %1").arg(String(root.effect.replacedBy))
                    onClicked: root.effect.log.choose(root.effect.replacedBy)
                }
                LinkText {
                    visible: root.effect.hasMoment
                    text: qsTr("Show that moment on the stage")
                    onClicked: root.effect.showMoment()
                }
            }
        }
    }
}
