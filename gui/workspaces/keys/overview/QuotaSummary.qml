// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// QuotaSummary compares the size of the database with its quota, and breaks it down.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property StoreOverview overview
    readonly property real size: overview.bar.size
    readonly property real share: overview.quota > 0 ? size / overview.quota : 0
    readonly property bool toQuota: share >= 0.05  // a smaller database would not be visible at that scale

    spacing: Theme.gap

    WrappedLabel {
        text: !root.overview.sizeKnown ? qsTr("The size of the database is unknown.")
            : root.overview.quota < 0 ? qsTr("The database is %1, and has no quota.").arg(root.overview.size(root.size))
            : root.overview.alarmed
                ? qsTr("The database is %1, and writes are blocked.").arg(root.overview.size(root.size))
            : (root.overview.quotaReported ? qsTr("The database is %1, %2% of the quota.")
                : qsTr("The database is %1, %2% of the assumed quota.")).arg(root.overview.size(root.size))
                .arg(root.share < 0.01 ? "<1" : Math.floor(100 * root.share))
        color: root.share >= 0.8 || root.overview.alarmed ? Theme.color.warning : Theme.color.text
        font.pixelSize: Theme.headingSize
    }
    FillBar {
        width: root.width
        height: 26 * Theme.u
        bar: root.overview.bar
        bytes: Math.max(root.size, root.toQuota ? root.overview.quota : 0)
    }
    Flow {
        width: root.width
        spacing: Theme.gapSmall

        Repeater {
            model: [qsTr("Latest versions"), qsTr("Old versions"), qsTr("Other"), qsTr("Free pages")]
            Row {
                id: part
                required property int index
                required property string modelData
                rightPadding: Theme.gapLarge
                spacing: Theme.gapSmall + 2
                FillBar {
                    anchors.verticalCenter: parent.verticalCenter
                    width: 14 * Theme.u
                    height: 12 * Theme.u
                    framed: part.index === 3
                    bar: sample(part.index)
                }
                SmallText {
                    text: part.modelData
                    quiet: true
                }
                SmallText {
                    text: root.overview.legend[part.index]
                    isData: true
                    font.weight: Font.DemiBold
                }
            }
        }
    }
    RowLayout {
        width: root.width
        visible: root.overview.quota > 0 && root.overview.sizeKnown

        SmallText {
            Layout.fillWidth: true
            text: root.overview.alarmed && !root.overview.quotaReported && root.share < 0.8
                ? qsTr("The quota may be lower than the assumed %1.").arg(root.overview.size(root.overview.quota))
                : (root.overview.quotaReported ? qsTr("The quota is %1, of which %2 remain.")
                : qsTr("The quota is assumed to be %1, of which %2 remain."))
                .arg(root.overview.size(root.overview.quota)).arg(root.overview.size(root.overview.quota - root.size))
                + (root.toQuota ? "" : " " + qsTr("The bar shows only the database."))
            quiet: true
            wrapMode: Text.Wrap
        }
        PushButton {
            visible: !root.overview.quotaReported
            small: true
            text: qsTr("Change…")
            onClicked: dialog.open()
        }
    }
    Dialog {
        id: dialog
        title: qsTr("Assumed quota")
        body: qsTr("Enter the cluster’s --quota-backend-bytes, such as 8 GiB. This changes only the overview.")
        yes: qsTr("Apply")
        ready: root.overview.parseSize(field.text) > 0
        onOpened: field.forceActiveFocus()
        onAccepted: root.overview.assumeQuota(root.overview.parseSize(field.text))

        Field {
            id: field
            width: parent.width
            placeholderText: qsTr("Size")
            onAccepted: dialog.accept()
        }
    }
}
