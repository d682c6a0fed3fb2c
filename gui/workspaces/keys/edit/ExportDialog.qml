// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExportDialog asks for the format and the file of an export.
import QtQuick
import Raftarium.Files
import Raftarium.Keys
import Raftarium.Theme

Dialog {
    id: root

    property bool yaml: false
    property var scopes: []
    property alias scope: scopeChoice.current
    readonly property string file: path.text
    readonly property int format: !yaml ? 0 : owned.checked ? 2 : 1  // a KeyExporter::Format

    function ask(suggestion: string) {
        path.text = withExtension(suggestion)
        open()
        path.forceActiveFocus()
    }
    function withExtension(name: string): string {
        return name.replace(yaml ? /\.jsonl?$/i : /\.ya?ml$/i, yaml ? ".yaml" : ".jsonl")
    }

    yes: qsTr("Save")
    ready: path.text.length > 0
    onYamlChanged: path.text = withExtension(path.text)

    Segments {
        id: scopeChoice
        width: parent.width
        visible: choices.length > 0
        choices: root.scopes
        onChosen: index => current = index
    }
    Segments {
        width: parent.width
        choices: [qsTr("JSON for import"), qsTr("YAML for kubectl apply")]
        current: root.yaml ? 1 : 0
        onChosen: index => root.yaml = index === 1
    }
    Toggle {
        id: owned
        width: parent.width
        visible: root.yaml
        text: qsTr("Include objects that a controller owns")
    }
    PathField {
        id: path
        width: parent.width
        saves: true
        placeholderText: qsTr("file")
        onTextChanged: if (/\.(ya?ml|jsonl?)$/i.test(text)) root.yaml = /ml$/i.test(text)
        onAccepted: root.accept()
    }
}
