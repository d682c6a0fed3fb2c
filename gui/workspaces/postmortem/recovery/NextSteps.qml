// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NextSteps guides through a recovery: back up, choose an option, and run the commands of that option.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

ReportCard {
    id: root

    readonly property recoveryPlan plan: postMortem.plan
    readonly property bool recoverable: postMortem.options.count > 0

    function takeFocus() {
        if (recoverable)
            options.forceActiveFocus(Qt.TabFocusReason)
        else
            again.forceActiveFocus(Qt.TabFocusReason)
    }

    title: qsTr("Next steps")

    SmallText {
        id: runIn
        x: directory.x - width - Theme.gapSmall
        anchors.baseline: directory.baseline
        visible: root.recoverable
        text: qsTr("Run in")
        quiet: true
    }
    SmallText {
        id: directory
        x: root.width - root.inset - width
        y: 3 * Theme.u
        width: Math.min(implicitWidth, root.innerWidth - root.titleWidth - runIn.width - Theme.gapLarge)
        height: root.headingHeight - y
        text: root.plan.directory
        isData: true
        fixed: true
        quiet: true
        elide: Text.ElideLeft

        HoverHandler {
            id: hover
        }
        Hint {
            text: directory.text
            isData: true
            shown: hover.hovered && directory.truncated
        }
    }
    ScrollPane {
        objectName: "steps"
        y: root.headingHeight
        width: root.width
        height: actions.y - y - Theme.gapSmall
        contentHeight: steps.height

        Column {
            id: steps
            x: root.inset
            width: root.innerWidth
            visible: root.recoverable
            spacing: (root.compact ? 6 : 12) * Theme.u

            CommandStep {
                width: steps.width
                number: 1
                step: root.plan.backup
            }
            OptionList {
                id: options
                enabled: !root.postMortem.clusterCopy.running
                width: steps.width
                postMortem: root.postMortem
                compact: root.compact
            }
            Repeater {
                model: root.plan.steps.length

                CommandStep {
                    required property int index
                    width: steps.width
                    number: 3 + index
                    step: root.plan.steps[index] ?? root.plan.backup
                }
            }
            Repeater {
                model: root.plan.notes

                SmallText {
                    required property string modelData
                    width: steps.width
                    leftPadding: options.indent
                    text: modelData
                    wrapMode: Text.Wrap
                    quiet: true
                    font.pixelSize: Theme.smallSize - 1
                }
            }
        }
        Column {
            x: root.inset
            width: root.innerWidth
            visible: !root.recoverable
            spacing: Theme.gap

            SmallText {
                width: root.innerWidth
                text: qsTr("No recovery option is available until the problems listed above are resolved.")
                wrapMode: Text.Wrap
                quiet: true
            }
            PushButton {
                id: again
                letters: Theme.smallSize + 1
                text: qsTr("Examine again")
                onClicked: root.postMortem.examine()
            }
        }
    }
    RecoveryActions {
        id: actions
        x: root.inset
        y: root.height - height - 10 * Theme.u
        width: root.innerWidth
        postMortem: root.postMortem
        compact: root.compact
    }
}
