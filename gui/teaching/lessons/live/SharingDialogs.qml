// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SharingDialogs lets the teacher choose an address, shows the join screen, and stops sharing.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import QtQuick.Templates as T
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property LiveClass live  // may be null
    readonly property bool joinScreenShown: live?.joinScreenShown ?? false

    function openSetup() {
        setup.addresses = live.addresses()
        setup.current = 0
        setup.error = ""
        setup.open()
    }

    onJoinScreenShownChanged: joinScreenShown ? joining.open() : joining.close()

    Dialog {
        id: setup

        property var addresses: []
        property int current: 0
        property string error

        width: Math.min(600 * Theme.u, root.Window.width - 4 * Theme.gapLarge)
        title: qsTr("Share with the class")
        body: qsTr("Students follow your lessons and vote in their phones’ browsers. They see a lesson’s cluster, "
            + "including any keys that you write to it, but cannot control it.")
        yes: qsTr("Start sharing")
        ready: addresses.length > 0
        onAccepted: {
            error = root.live.start(addresses[current].address)
            if (error.length > 0)
                open()
        }

        WrappedLabel {
            text: setup.ready || !Platform.inContainer ? qsTr("Choose the network that the phones are on:")
                : qsTr("Phones cannot reach the container yet. In the folder that has compose.yaml, create a file "
                    + "named .env with the line below, followed by this computer’s IP address from its Wi-Fi "
                    + "settings, such as 192.168.1.20. Then stop Raftarium and start it again.")
            font.weight: Font.DemiBold
        }
        CommandBox {
            width: parent.width
            visible: !setup.ready && Platform.inContainer
            command: "RAFTARIUM_CLASS_ADDRESS="
        }
        ListView {
            id: list
            width: parent.width
            height: Math.min(count, 4.5) * Theme.controlHeight
            clip: true
            model: setup.addresses
            currentIndex: setup.current
            activeFocusOnTab: true
            Accessible.role: Accessible.List
            Accessible.name: qsTr("Network")
            Keys.onUpPressed: setup.current = Math.max(0, setup.current - 1)
            Keys.onDownPressed: setup.current = Math.min(count - 1, setup.current + 1)
            Keys.onReturnPressed: setup.accept()

            delegate: SelectableRow {
                id: row

                required property int index
                required property var modelData

                width: list.width
                height: Theme.controlHeight
                selected: index === setup.current
                focused: list.activeFocus
                Accessible.name: `${modelData.address} ${modelData.description}`
                onClicked: setup.current = index

                TextLabel {
                    x: Theme.gap
                    height: row.height
                    text: row.modelData.address
                    isData: true
                    fixed: true
                }
                TextLabel {
                    anchors { fill: parent; leftMargin: 10.5 * Theme.bodySize; rightMargin: Theme.gap }
                    text: row.modelData.description
                    quiet: true
                }
            }
        }
        ErrorBox {
            width: parent.width
            visible: text.length > 0
            text: setup.error
            canRetry: false
        }
    }
    FullWindowPage {
        id: joining
        title: qsTr("Share with the class")
        bottomPadding: Theme.gapLarge
        closePolicy: T.Popup.CloseOnEscape
        onClosed: if (root.live) root.live.joinScreenShown = false

        contentItem: ColumnLayout {
            spacing: Theme.gap

            JoinScreen {
                Layout.fillWidth: true
                Layout.fillHeight: true
                live: root.live
            }
            ErrorBox {
                Layout.fillWidth: true
                Layout.leftMargin: Theme.gapLarge
                Layout.rightMargin: Theme.gapLarge
                visible: root.live !== null && (root.live.addressLost || root.live.nobodyJoined)
                text: root.live?.addressLost
                    ? qsTr("This computer no longer has that address. Reconnect to the network, or stop sharing "
                        + "and start again.")
                    : qsTr("Nobody has joined yet. Check that the phones are on this network, with mobile data "
                        + "off, and that your firewall allows this port. Campus Wi-Fi often blocks traffic "
                        + "between devices; if so, use your own router, or Count hands.")
                grave: false
                canRetry: false
            }
            Row {
                Layout.alignment: Qt.AlignHCenter
                spacing: Theme.gap

                PushButton {
                    objectName: "stopSharing"
                    text: qsTr("Stop sharing")
                    danger: true
                    onClicked: root.live.students > 0 ? confirmStop.open() : root.live.stop()
                }
                PushButton {
                    property string copied

                    text: copied === root.live?.url ? qsTr("Copied") : qsTr("Copy link")
                    onClicked: Clip.copy(copied = root.live.url)
                }
                PushButton {
                    focus: true
                    text: qsTr("Continue")
                    primary: true
                    onClicked: joining.close()
                    Keys.onPressed: event => {
                        if ([Qt.Key_Return, Qt.Key_Enter, Qt.Key_Right, Qt.Key_PageDown].indexOf(event.key) >= 0)
                            joining.close()
                    }
                }
            }
        }
    }
    Dialog {
        id: confirmStop
        title: qsTr("Stop sharing?")
        body: qsTr("If you share again, all students have to scan a new QR code, and an open vote starts over.")
        yes: qsTr("Stop sharing")
        danger: true
        onAccepted: root.live.stop()
    }
}
