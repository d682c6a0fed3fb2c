// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StorePane shows the whole store while no key is selected: its overview, or its changes.
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme

FocusScope {
    id: root

    required property KeyBrowser browser
    required property StoreOverview overview
    required property ChangeList changes
    property bool showsChanges: false
    property alias showsAxis: changesPane.showsAxis
    readonly property real inset: 1.5 * Theme.gap

    function takeFocus() {
        showsChanges ? changesPane.takeFocus() : overviewPane.forceActiveFocus()
    }
    function focusRevision() {
        changesPane.focusRevision()
    }

    ColumnLayout {
        anchors.fill: parent
        spacing: 0

        RowLayout {
            Layout.margins: root.inset
            Layout.bottomMargin: Theme.gap
            spacing: Theme.gap

            Segments {
                Layout.preferredWidth: 12 * Theme.bodySize
                choices: [qsTr("Overview"), qsTr("Changes")]
                current: root.showsChanges ? 1 : 0
                onChosen: index => root.showsChanges = index === 1
            }
            SmallText {
                Layout.fillWidth: true
                Layout.minimumHeight: Theme.controlHeight
                text: root.showsChanges ? root.changes.summary : root.overview.summary
                quiet: true
                wrapMode: Text.Wrap
                maximumLineCount: 2
            }
            PushButton {
                visible: !root.showsChanges
                enabled: root.overview.ready
                letters: Theme.smallSize
                text: qsTr("Copy report")
                onClicked: {
                    Clip.copy(root.overview.reportText())
                    root.browser.session.actions.say(qsTr("The report was copied."), "", false)
                }
            }
        }
        Divider {}
        OverviewPane {
            id: overviewPane
            Layout.fillWidth: true
            Layout.fillHeight: true
            visible: !root.showsChanges
            browser: root.browser
            overview: root.overview
        }
        ChangesPane {
            id: changesPane
            Layout.fillWidth: true
            Layout.fillHeight: true
            visible: root.showsChanges
            browser: root.browser
            changes: root.changes
        }
    }
}
