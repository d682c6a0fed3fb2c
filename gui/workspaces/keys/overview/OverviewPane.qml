// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OverviewPane shows what fills the store.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

ScrollPane {
    id: root

    required property KeyBrowser browser
    required property StoreOverview overview
    readonly property HistorySource store: overview.store

    component Table: UsageTable {
        overview: root.overview
        visible: rows.count > 0
        onOpened: row => row.branch ? root.overview.prefix = row.path : root.browser.history.choose(row.path)
    }

    function act(finding: findingRow) {
        if (finding.kind === 0) {
            browser.history.choose(finding.target)
        } else if (finding.kind === 2) {
            overview.prefix = finding.target
        } else {
            Clip.copy(String(finding.target))
            browser.session.actions.say(
                qsTr("The commands were copied. Compacting discards old versions."), String(finding.target), false)
        }
    }

    keyboard: true
    contentHeight: content.height + 2 * content.y

    LoadingRows {
        x: content.x
        y: content.y
        width: content.width
        visible: !root.overview.ready && root.store.task.error.length === 0 && !root.store.task.canceled
    }
    Column {
        id: content
        x: Theme.gapLarge
        y: 1.5 * Theme.gap
        width: root.width - 2 * x
        visible: root.overview.ready
        spacing: 1.5 * Theme.gap

        QuotaSummary {
            width: parent.width
            overview: root.overview
        }
        WrappedLabel {
            visible: text.length > 0
            text: [...root.store.warnings, ...root.overview.notes].join("\n")
            color: Theme.color.warning
            font.pixelSize: Theme.smallSize
        }
        Divider { width: parent.width }
        Repeater {
            model: root.overview.findings
            RowLayout {
                id: finding
                required property findingRow row
                width: content.width
                spacing: 1.5 * Theme.gap

                ReportIcon {
                    Layout.preferredWidth: 18 * Theme.u
                    Layout.preferredHeight: 18 * Theme.u
                    kind: ReportIcon.Warning
                    color: finding.row.kind === 2 ? Theme.color.dim : Theme.color.warning
                }
                Column {
                    Layout.fillWidth: true
                    WrappedLabel {
                        text: finding.row.title
                        font.weight: Font.DemiBold
                    }
                    WrappedLabel {
                        text: finding.row.evidence
                        quiet: true
                        font.pixelSize: Theme.smallSize
                    }
                }
                PushButton {
                    letters: Theme.smallSize
                    text: [qsTr("Show history"), qsTr("Copy commands"), qsTr("Show prefix")][finding.row.kind]
                    onClicked: root.act(finding.row)
                }
            }
        }
        ScanPrompt {
            width: parent.width
            store: root.store
        }
        PushButton {
            visible: root.overview.narrowed
            small: true
            text: qsTr("Up one level")
            onClicked: root.overview.goUp()
        }
        EmptyState {
            visible: root.store.complete && root.overview.prefixes.count === 0
            title: root.overview.narrowed || root.browser.source.keyPrefix.length > 0
                ? qsTr("This prefix has no keys") : qsTr("This store has no keys")
        }
        Table {
            width: parent.width
            title: root.overview.level ? qsTr("Largest in %1").arg(root.overview.level)
                : qsTr("Largest prefixes")
            rows: root.overview.prefixes
            shown: [1, 2, 3, 5]
        }
        Flow {
            id: keys
            readonly property real tableWidth: width > 50 * Theme.smallSize ? Math.floor((width - spacing) / 2) : width
            width: parent.width
            spacing: Theme.gapLarge

            Table {
                width: keys.tableWidth
                title: qsTr("Largest keys")
                rows: root.overview.largestKeys
                shown: [4]
            }
            Table {
                width: keys.tableWidth
                title: qsTr("Most written keys")
                rows: root.overview.mostWrittenKeys
                shown: [5]
            }
        }
        WrappedLabel {
            text: qsTr("Sizes count keys and values, including old versions. Other includes the overhead of rows "
                + "and pages. Writes are counted since the last compaction.")
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
