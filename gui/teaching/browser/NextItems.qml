// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NextItems leads from the end of a lesson, puzzle or exercise to the next item of the course, and to the next core
// lesson if that is another one.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Browser
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    property string key  // of the item that has ended, or empty
    property bool highlighted: true
    readonly property var keys: key.length > 0 ? Array.from(catalog.keysAfter(key)) : []
    readonly property bool endsCorePath: keys.length > 0 && (catalog.items[key]?.isCore ?? false)
                                         && !catalog.items[keys[0]].isCore
    signal chosen(int kind, string name)

    visible: keys.length > 0
    spacing: Theme.gapSmall

    CourseCatalog { id: catalog; language: Qt.uiLanguage }
    WrappedLabel {
        text: root.endsCorePath ? qsTr("The core path ends here. “Course” shows any ★ lesson that you skipped.")
                                : qsTr("Up next")
        quiet: !root.endsCorePath
        font.pixelSize: Theme.smallSize
        font.weight: root.endsCorePath ? Font.DemiBold : Font.Normal
    }
    Repeater {
        model: root.keys

        PushButton {
            id: button
            required property int index
            required property string modelData
            readonly property courseItem item: catalog.items[modelData]

            objectName: index === 0 ? "courseNext" : ""
            width: root.width
            primary: root.highlighted && index === 0
            text: item.isCore ? `★ ${item.title}` : qsTr("%1: %2").arg(item.tag).arg(item.title)
            isData: true
            hint: `${item.tag} · ${item.summary}`
            onClicked: root.chosen(item.kind, item.name)
            implicitHeight: Math.max(Theme.controlHeight, label.implicitHeight + Theme.gap)
            horizontalPadding: Theme.gap
            contentItem: TextLabel {
                id: label
                text: button.text
                isData: true
                color: button.ink
                font.pixelSize: Theme.smallSize
                font.weight: button.primary ? Font.DemiBold : Font.Normal
                horizontalAlignment: Text.AlignHCenter
                wrapMode: Text.Wrap
                elide: Text.ElideNone
            }
        }
    }
}
