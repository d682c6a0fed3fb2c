// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Leases panel: each lease as a ring that drains; of the chosen one its keys, and why its time is what it is.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    readonly property bool replays: true  // see Inspector.qml

    LeaseView { id: view; session: root.session; active: root.visible }

    PanelScroll {
        anchors.fill: parent

        Row {
            width: parent.width
            spacing: Theme.gapSmall
            visible: root.session.phase === Session.Live
            Field {
                id: seconds
                width: parent.width - grantButton.width - Theme.gapSmall
                placeholderText: qsTr("seconds (60)")
                validator: NumberValidator { IntValidator { bottom: 1; top: 9000000 } }  // the most that etcd grants
                onAccepted: if (grantButton.enabled) grantButton.clicked()
            }
            WriteButton {
                id: grantButton
                session: root.session
                text: qsTr("Grant a lease")
                primary: true
                available: root.session.api.reachable && (seconds.text.length === 0 || seconds.acceptableInput)
                onClicked: view.grant(seconds.text.length > 0 ? Number(seconds.text) : 60)
            }
        }
        NowNote { width: parent.width; session: root.session; rewinds: true }
        TextLabel {
            width: parent.width
            visible: view.leases.count > 0
            wrapMode: Text.Wrap
            text: view.foreign ? qsTr("Lease data is polled from etcd’s lease API.")
                : view.counter.length > 0 ? qsTr("TTLs are tracked by the leader, %1").arg(view.counter) : qsTr("TTLs are not tracked while there is no leader")
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        ErrorBox {
            width: parent.width
            visible: view.error.length > 0
            grave: !view.denied
            text: view.denied ? qsTr("This user does not have permission to read the leases.")
                              : qsTr("The leases could not be read.")
            server: view.error
            onAgain: view.retry()
        }
        PanelHead {
            width: parent.width
            visible: view.pageText.length > 0
            minor: true
            title: view.pageText

            PushButton {
                small: true
                text: qsTr("Previous page")
                onClicked: view.turnPage(-1)
            }
            PushButton {
                small: true
                text: qsTr("Next page")
                onClicked: view.turnPage(1)
            }
        }
        Flow {
            id: rings
            readonly property int columns: Math.max(2, Math.floor(width / (150 * Theme.u)))
            width: parent.width
            spacing: Theme.gap
            Repeater {
                model: view.leases
                LeaseCard {
                    width: (rings.width - (rings.columns - 1) * Theme.gap) / rings.columns
                    isChosen: row.name === view.chosen
                    onChosen: view.chosen = row.name
                }
            }
        }
        TextLabel {
            width: parent.width
            visible: view.leases.count > 0 && view.chosen.length === 0
            text: qsTr("Click a lease to see its keys and renewal history.")
            quiet: true
            wrapMode: Text.Wrap
        }
        EmptyState {
            anchors.horizontalCenter: parent.horizontalCenter
            topPadding: Theme.gapLarge
            visible: view.leases.count === 0 && view.whyUnknown.length > 0
            title: qsTr("The leases are unknown")
            text: view.whyUnknown
        }
        EmptyState {
            anchors.horizontalCenter: parent.horizontalCenter
            topPadding: Theme.gapLarge
            visible: view.leases.count === 0 && view.whyUnknown.length === 0 && view.error.length === 0
            title: qsTr("No leases")
            text: qsTr("A key attached to a lease is deleted when the lease expires. Clients keep their leases alive by renewing them periodically.")
        }
        LeaseDetail { width: parent.width; session: root.session; view: view }
    }
}
