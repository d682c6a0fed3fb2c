// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These rows choose the program that a new cluster's nodes run: Raftarium, etcd, or some of each.
import QtQuick
import Raftarium.App
import Raftarium.Files
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property NewClusterForm form
    readonly property EtcdChoice etcd: form.etcd

    signal accepted()

    spacing: Theme.gap

    FormRow {
        width: parent.width
        label: qsTr("Engine")
        option: "--engine"

        Segments {
            objectName: "engine"
            width: parent.width
            isData: true  // the names of programs
            choices: ["Raftarium", "etcd", qsTr("Mixed")]
            current: root.form.engine
            onChosen: index => root.form.engine = index
        }
    }
    FormRow {
        width: parent.width
        visible: root.form.engine === NewClusterForm.Mixed && root.form.nodes > 1
        label: qsTr("etcd nodes")

        Segments {
            width: parent.width
            isData: true
            choices: Array.from({length: root.form.nodes - 1}, (unused, index) => String(index + 1))
            current: root.form.etcdNodes - 1
            onChosen: index => root.form.etcdNodes = index + 1
        }
    }
    FormRow {
        width: parent.width
        visible: root.form.engine !== NewClusterForm.Raftarium
        label: qsTr("etcd program")

        Column {
            width: parent.width
            spacing: Theme.gapSmall

            PathField {
                objectName: "etcdProgram"
                width: parent.width
                placeholderText: qsTr("etcd on the PATH")
                onTextChanged: root.etcd.typed = text
                onAccepted: root.etcd.version.length > 0 ? root.accepted() : root.etcd.check()
            }
            Footnote {
                objectName: "etcdCheck"
                visible: true  // the rows below stay in place during a check
                text: root.etcd.version.length > 0 ? qsTr("Found etcd %1").arg(root.etcd.version) : root.etcd.error
                color: root.etcd.version.length > 0 ? Theme.color.accent : Theme.color.danger
            }
        }
    }
}
