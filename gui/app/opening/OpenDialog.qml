// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This dialog opens clusters and files. The kinds are listed on the left, and the form for the selected kind is on the
// right. ↑ and ↓ change the kind, Tab moves to the form, and Return opens. Input is kept if opening fails.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import QtQuick.Templates as T
import Raftarium.App
import Raftarium.Files
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

ModalPopup {
    id: root
    objectName: "openDialog"

    enum Page { NewCluster, Saved, File, Address }

    required property ClusterOpener opener
    property int page: OpenDialog.NewCluster
    readonly property Item shown: [fresh, saved, file, address][page]
    property string advice  // what to do about a failed connection attempt
    readonly property bool waiting: opener.asking.length > 0
    readonly property string why: {
        if (page === OpenDialog.Saved)
            return saved.chosen.length > 0 ? "" : qsTr("Choose a cluster.")
        if (page === OpenDialog.File)
            return browser.canOpen ? ""
                                   : qsTr("Choose a file or folder.")
        return page === OpenDialog.NewCluster ? form.validationError : opener.remoteForm.validationError
    }

    signal logsRequested()

    function show(page: int) {
        opener.look()
        form.suggestName()
        root.page = page
        open()
        focusPage()
        if (!browser.text.endsWith("/"))
            browser.field.selectAll()  // typing replaces the previous file
    }
    function showSnapshot(path: string) {
        form.snapshot = path
        show(OpenDialog.NewCluster)
    }
    function showPath(path: string) {
        browser.text = path
        show(OpenDialog.File)
    }
    function askForInput(input: int) {
        show(OpenDialog.Address)
        address.focusInput(input)
        advice = address.adviceFor(input)
    }
    function focusPage() {
        (page === OpenDialog.NewCluster ? fresh.first : page === OpenDialog.Saved ? saved.first
            : page === OpenDialog.File ? browser.field : address.first).forceActiveFocus(Qt.TabFocusReason)
    }
    function cancel() {
        if (opener.connecting)
            opener.cancelConnecting()
        else
            close()
    }
    function accept() {
        if (why.length > 0 || waiting)
            return
        opener.forgetError()
        if (page === OpenDialog.NewCluster)
            opener.make(form)
        else if (page === OpenDialog.Saved)
            opener.openSaved(saved.chosen)
        else if (page === OpenDialog.File)
            opener.openPath(browser.text)
        else
            opener.openRemote()
    }

    title: qsTr("Open")
    width: Math.min(940 * Theme.u, parent.Window.width - 2 * Theme.gapLarge)
    height: Math.min(620 * Theme.u, parent.Window.height - 2 * Theme.gapLarge)
    padding: Theme.gapLarge * 1.25
    closePolicy: T.Popup.CloseOnEscape
    background: Card {}
    onClosed: {
        opener.cancelConnecting()
        opener.forgetError()
    }

    NewClusterForm { id: form }
    Connections {
        target: root.opener
        function onChanged() {
            if (root.opener.error.length === 0)
                root.advice = ""
        }
        function onDone() {
            form.snapshot = ""  // the next cluster starts empty unless a snapshot is chosen again
            root.close()
        }
    }

    contentItem: Item {
        TextLabel { id: title; text: root.title; font.pixelSize: Theme.headingSize; font.weight: Font.DemiBold }

        Column {
            id: kinds
            anchors { left: parent.left; top: title.bottom; topMargin: Theme.gap }
            width: 236 * Theme.u
            spacing: 2
            Repeater {
                model: [qsTr("New cluster"), qsTr("Saved cluster"), qsTr("File or folder"), qsTr("Running etcd")]
                OpenKindButton {
                    required property int index
                    required property string modelData
                    width: kinds.width
                    text: modelData
                    chosen: root.page === index
                    onTaken: {
                        if (index !== root.page)
                            root.opener.cancelConnecting()
                        root.opener.forgetError()
                        root.page = index
                    }
                    onStepped: by => {
                        const next = index + by
                        if (next >= 0 && next < 4)
                            kinds.children[next].take()
                    }
                }
            }
        }
        RecentList {
            anchors { left: parent.left; top: kinds.bottom; topMargin: Theme.gapLarge }
            width: kinds.width
            opener: root.opener
            most: Math.floor((parent.height - y) / Theme.controlHeight - 1)
        }
        Rectangle {
            id: line
            anchors { left: kinds.right; leftMargin: Theme.gapLarge; top: kinds.top; bottom: parent.bottom }
            width: 1
            color: Theme.color.line
        }

        C.ScrollView {
            id: scroll
            anchors.left: line.right
            anchors.leftMargin: Theme.gapLarge
            anchors.right: parent.right
            anchors.top: kinds.top
            anchors.bottom: foot.top
            anchors.bottomMargin: Theme.gap
            contentWidth: availableWidth
            contentHeight: root.page === OpenDialog.NewCluster ? fresh.height
                : root.page === OpenDialog.Address ? address.height : availableHeight
            clip: true
            C.ScrollBar.horizontal.policy: C.ScrollBar.AlwaysOff  // as in PanelScroll

            Item {
                width: scroll.availableWidth
                height: scroll.contentHeight
                NewClusterPage {
                    id: fresh
                    width: parent.width
                    visible: root.page === OpenDialog.NewCluster
                    form: form
                    onAccepted: root.accept()
                    onLogsRequested: {
                        root.close()
                        root.logsRequested()
                    }
                }
                SavedPage {
                    id: saved
                    anchors.fill: parent
                    visible: root.page === OpenDialog.Saved
                    opener: root.opener
                    onAccepted: root.accept()
                }
                Column {
                    id: file
                    width: parent.width
                    visible: root.page === OpenDialog.File
                    spacing: Theme.gap
                    TextLabel {
                        id: about
                        width: parent.width
                        text: qsTr("Open a situation, recording, lesson, puzzle, exercise, schedule, snapshot, WAL, "
                            + "data directory, cluster folder, key export or zip archive of submissions. "
                            + "For a post-mortem, open the parent folder of several "
                            + "data directories. %1 The original is never modified.")
                            .arg(Platform.inBrowser ? qsTr("The list starts in the shared folder.")
                                                    : qsTr("You can also drag a file or folder onto the window."))
                        quiet: true
                        wrapMode: Text.Wrap
                        elide: Text.ElideNone
                    }
                    PathBrowser {
                        id: browser
                        // Opening a file of another kind shows what it is and what to do with it.
                        readonly property bool canOpen: paths.kind !== PathKind.Missing
                        width: parent.width
                        lines: Math.max(3, Math.floor((scroll.availableHeight - about.height - 3 * Theme.gap)
                            / Theme.controlHeight) - 1)
                        text: paths.home + "/"
                        onAccepted: root.accept()
                    }
                }
                RemotePage {
                    id: address
                    width: Math.floor(parent.width) - 1  // keeps the borders inside the clipped area
                    visible: root.page === OpenDialog.Address
                    form: root.opener.remoteForm
                    onAccepted: root.accept()
                }
            }
        }
        Column {
            id: foot
            anchors { left: scroll.left; right: parent.right; bottom: parent.bottom }
            spacing: Theme.gap
            ErrorBox {
                width: parent.width
                visible: root.opener.error.length > 0
                text: root.opener.error
                canRetry: false
            }
            CommandBox {
                width: parent.width
                quiet: true
                visible: command.length > 0 && root.opener.error.length === 0
                command: root.page === OpenDialog.NewCluster ? form.command
                       : root.page === OpenDialog.Address ? root.opener.remoteForm.command : ""
            }
            Item {
                width: parent.width
                height: Theme.controlHeight
                TextLabel {
                    anchors.left: parent.left
                    anchors.right: answers.left
                    anchors.rightMargin: Theme.gap
                    anchors.verticalCenter: parent.verticalCenter
                    text: root.waiting ? root.opener.asking + " …"
                        : root.why.length > 0 || root.opener.error.length === 0 ? root.why : root.advice
                    quiet: true
                    wrapMode: Text.Wrap
                    maximumLineCount: 2
                    font.pixelSize: Theme.smallSize
                }
                Row {
                    id: answers
                    anchors.right: parent.right
                    spacing: Theme.gap
                    PushButton {
                        text: root.opener.connecting ? qsTr("Stop connecting") : qsTr("Cancel")
                        onClicked: root.cancel()
                        Keys.onReturnPressed: root.cancel()
                        Keys.onEnterPressed: root.cancel()
                    }
                    PushButton {
                        primary: true
                        enabled: root.why.length === 0 && !root.waiting
                        text: root.page === OpenDialog.NewCluster ? qsTr("Create")
                            : root.page !== OpenDialog.Address ? qsTr("Open")
                            : root.opener.remoteForm.joins ? qsTr("Join…") : qsTr("Connect")
                        onClicked: root.accept()
                        Keys.onReturnPressed: root.accept()
                        Keys.onEnterPressed: root.accept()
                    }
                }
            }
        }
    }
}
