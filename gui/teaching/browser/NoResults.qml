// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NoResults is shown when a search finds nothing. It suggests a few topics.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Browser
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    signal topicChosen(string topic)

    spacing: Theme.gapLarge

    EmptyState {
        width: root.width
        title: qsTr("Nothing matches your search")
        text: qsTr("Search in English or Chinese, use fewer words, or try one of these topics.")
    }
    Row {
        anchors.horizontalCenter: parent.horizontalCenter
        spacing: Theme.gap

        Repeater {
            model: [qsTr("election"), "WAL", "MVCC", qsTr("lease"), "TLS"]

            ActionButton {
                required property string modelData

                text: modelData
                isData: true
                onClicked: root.topicChosen(modelData)
            }
        }
    }
}
