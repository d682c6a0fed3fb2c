// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The value of a key, or how it differs from an older one: as text, JSON, hex or escaped bytes; of JSON also by path.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property KeySource source
    required property KeyHistory history
    property bool active: true
    readonly property var value: lines.value
    readonly property alias editable: lines.editable
    readonly property alias reading: lines.loading
    readonly property bool compares: history.a > 0
    readonly property bool byPath: compares && lines.json && !lines.same
    readonly property bool wide: width > 480 * Theme.u

    ValueLines {
        id: lines
        source: root.source
        active: root.active
        key: root.history.key
        a: root.history.a
        b: root.history.b
        oldest: root.history.compactRevision
        columns: Math.max(16, Math.floor((list.width - 2 * Theme.gap - Theme.smallSize) / letter.advanceWidth))
    }
    TextMetrics { id: letter; font.family: Theme.mono; font.pixelSize: Theme.smallSize; text: "0" }

    TextLabel {
        id: title
        width: parent.width - form.width - copy.width - 2 * Theme.gapSmall
        height: Theme.controlHeight
        text: lines.loading ? qsTr("Loading the value…")
            : root.history.b === 0 || lines.error.length > 0 ? ""
            : lines.shownBytes < lines.bytes ? qsTr("The recording contains only %1 of %Ln bytes", "", lines.bytes).arg(lines.shownBytes)
            : lines.same ? qsTr("Revisions %1 and %2 have the same value").arg(root.history.a).arg(root.history.b)
            : root.compares ? qsTr("Changes from revision %1 to %2").arg(root.history.a).arg(root.history.b)
            : qsTr("Revision %1 · %Ln bytes", "", lines.bytes).arg(root.history.b)
        font.weight: Font.DemiBold
        font.pixelSize: Theme.smallSize
    }
    Segments {
        id: form
        anchors { right: copy.left; rightMargin: Theme.gapSmall }
        width: Math.min(250 * Theme.u * Theme.smallSize / 13, root.width * 0.56)
        height: Theme.controlHeight * 0.85
        choices: [qsTr("Text"), qsTr("JSON"), qsTr("Hex"), qsTr("Escaped")]
        current: lines.shownForm
        enabled: root.history.b > 0
        onChosen: index => lines.form = index
    }
    PushButton {
        id: copy
        anchors.right: parent.right
        width: contentItem.implicitWidth + 2 * Theme.gap
        height: form.height
        text: qsTr("Copy")
        Accessible.name: qsTr("Copy the value")
        hint: qsTr("Copy the value")
        enabled: root.history.b > 0 && !lines.loading
        onClicked: lines.copy()
    }

    Rectangle {
        id: paper
        anchors { left: parent.left; top: title.bottom; bottom: parent.bottom; bottomMargin: root.byPath && !root.wide ? root.height * 0.34 : 0 }
        width: root.byPath && root.wide ? parent.width * 0.56 : parent.width
        radius: Theme.radiusSmall
        color: Theme.color.sunken

        ValueList {
            id: list
            anchors { fill: parent; topMargin: Theme.gapSmall; bottomMargin: Theme.gapSmall }
            lines: lines
            signed: root.compares && !lines.same
        }
        ErrorBox { anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.gap }
            visible: lines.error.length > 0; text: qsTr("The value could not be read."); server: lines.error; onAgain: lines.readAgain() }
        TextLabel {
            anchors.centerIn: parent
            visible: lines.error.length === 0 && !lines.loading && root.history.b > 0 && lines.bytes === 0 && !root.compares
            text: qsTr("The value is empty.")
            quiet: true
        }
    }

    Rectangle {
        anchors { right: parent.right; bottom: parent.bottom }
        visible: root.byPath
        width: root.wide ? parent.width * 0.44 - Theme.gap : parent.width
        height: root.wide ? paper.height : root.height * 0.34 - Theme.gapSmall
        radius: Theme.radiusSmall
        color: Theme.color.sunken
        TextLabel { id: pathHead; x: Theme.gap; y: Theme.gapSmall; text: lines.pathCount > 0 ? qsTr("%Ln JSON fields changed", "", lines.pathCount) : qsTr("No JSON fields changed. The values differ only in whitespace or field order."); width: parent.width - 2 * x; quiet: true; font.pixelSize: Theme.smallSize }
        ListView {
            id: paths
            anchors { fill: parent; topMargin: pathHead.height + 2 * Theme.gapSmall; leftMargin: Theme.gap; rightMargin: Theme.gap }
            cacheBuffer: 0
            clip: true
            model: lines.paths
            boundsBehavior: Flickable.StopAtBounds
            C.ScrollBar.vertical: C.ScrollBar {}
            delegate: Flow {
                id: change
                required property string sign
                required property string path
                required property string before
                required property string after
                width: paths.width
                spacing: Theme.gapSmall
                TextLabel { text: change.path; width: Math.min(implicitWidth, change.width); isData: true; fixed: true; elide: Text.ElideMiddle; font.pixelSize: Theme.smallSize }
                TextLabel { visible: text.length > 0; width: Math.min(implicitWidth, change.width); text: change.before; isData: true; fixed: true; color: Theme.color.danger; font.pixelSize: Theme.smallSize }
                TextLabel { text: change.sign === "+" ? "+" : change.sign === "-" ? "−" : "→"; isData: true; quiet: true; font.pixelSize: Theme.smallSize }
                TextLabel { visible: text.length > 0; width: Math.min(implicitWidth, change.width); text: change.after; isData: true; fixed: true; color: Theme.color.accent; font.pixelSize: Theme.smallSize }
            }
        }
    }
}
