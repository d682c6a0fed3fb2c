// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This dialog asks for the cluster that a restore or a copy writes to.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.App
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Dialog {
    id: root

    required property ClusterOpener opener
    signal localChosen(string cluster)

    function ask(target: WriteTarget) {
        chooser.begin(target, opener.lately())
        open()
        page.focusInput(chooser.form.user.length > 0 ? RemoteForm.Password : RemoteForm.Address)
    }

    objectName: "targetDialog"
    width: Math.min(680 * Theme.u, parent.Window.width - 2 * Theme.gapLarge)
    title: qsTr("Choose the cluster to write to")
    yes: chooser.connecting ? qsTr("Connecting…") : qsTr("Connect")
    ready: chooser.form.validationError.length === 0 && !chooser.connecting
    staysOpen: true
    onAccepted: chooser.useRemote()
    onRejected: chooser.end()

    TargetChooser {
        id: chooser
        onChosen: root.close()
        onInputNeeded: input => page.focusInput(input)
    }
    FormRow {
        width: parent.width
        visible: chooser.localClusters.length > 0
        label: qsTr("Local clusters")

        Flow {
            width: parent.width
            spacing: Theme.gapSmall

            Repeater {
                model: chooser.localClusters

                PushButton {
                    required property string modelData

                    text: modelData
                    isData: true
                    onClicked: {
                        root.localChosen(modelData)
                        chooser.useLocal(modelData)
                    }
                }
            }
        }
    }
    RemotePage {
        id: page
        width: parent.width
        form: chooser.form
        forWriting: true
        onAccepted: root.accept()
    }
    ErrorBox {
        width: parent.width
        visible: text.length > 0
        text: chooser.error
        maxLines: 4
        canRetry: false
    }
    SmallText {
        width: parent.width
        text: chooser.form.validationError || qsTr("Nothing is written until you confirm the preview.")
        quiet: true
        wrapMode: Text.Wrap
    }
}
