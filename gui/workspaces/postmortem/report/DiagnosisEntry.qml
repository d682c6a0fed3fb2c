// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DiagnosisEntry says whether one member will start, with the cause, etcd's error and the checks behind the prediction.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

Column {
    id: root

    required property diagnosisRow row
    readonly property real indent: icon.width + Theme.gap

    spacing: 3 * Theme.u

    TextLabel {
        id: headline
        objectName: "diagnosisHeadline"
        width: root.width
        leftPadding: root.indent
        text: root.row.headline
        textFormat: Text.StyledText
        wrapMode: Text.Wrap
        elide: Text.ElideNone
        font.pixelSize: Theme.smallSize + 1

        ReportIcon {
            id: icon
            y: (headline.height / Math.max(headline.lineCount, 1) - height) / 2
            kind: root.row.sound ? ReportIcon.Check : root.row.fails ? ReportIcon.Cross : ReportIcon.Warning
            color: root.row.sound ? Theme.color.accent : root.row.fails ? Theme.color.danger : Theme.color.warning
        }
    }
    SmallText {
        width: root.width
        leftPadding: root.indent
        visible: text.length > 0
        text: root.row.details
        wrapMode: Text.Wrap
        quiet: true
    }
    Repeater {
        model: [{ label: qsTr("Location"), value: root.row.location },
            { label: qsTr("Expected error"), value: root.row.expectedError }]

        SmallText {
            id: fact

            required property var modelData

            width: root.width
            leftPadding: root.indent + 8 * Theme.smallSize
            visible: text.length > 0
            text: modelData.value
            wrapMode: Text.Wrap
            isData: true
            fixed: true

            SmallText {
                x: root.indent
                text: fact.modelData.label
                quiet: true
            }
        }
    }
    Flow {
        x: root.indent
        width: root.width - x

        Repeater {
            model: Array.from(root.row.failed).concat(Array.from(root.row.passed))

            SmallText {
                id: check

                required property string modelData
                required property int index
                readonly property bool failed: index < root.row.failed.length

                leftPadding: mark.width + 2 * Theme.u
                rightPadding: 1.5 * Theme.gap
                text: modelData
                color: failed ? Theme.color.danger : Theme.color.dim
                Accessible.name: (failed ? qsTr("Failed: %1") : qsTr("Passed: %1")).arg(text)

                ReportIcon {
                    id: mark
                    anchors.verticalCenter: parent.verticalCenter
                    kind: check.failed ? ReportIcon.Cross : ReportIcon.Check
                    color: check.failed ? Theme.color.danger : Theme.color.accent
                }
            }
        }
    }
    SmallText {
        width: root.width
        leftPadding: root.indent
        visible: root.row.notChecked.length > 0
        text: qsTr("Not checked: %1").arg(Array.from(root.row.notChecked).join(", "))
        wrapMode: Text.Wrap
        quiet: true
    }
}
