// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChoicePane shows the possible values of a doubtful key, and lets the user choose which one is restored.
pragma ComponentBehavior: Bound
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

ScrollPane {
    id: root

    required property WritePreview preview

    contentHeight: column.height

    Column {
        id: column
        width: root.width - Theme.gap
        spacing: Theme.gapSmall

        WrappedLabel {
            text: root.preview.mayBeUnknown
                ? qsTr("The files do not prove this key’s value. It may be none of these.")
                : qsTr("The files do not prove which of these values the key had.")
            color: Theme.color.warning
            font.pixelSize: Theme.smallSize
        }
        Repeater {
            model: [...root.preview.choices, {text: qsTr("Skip this key"), detail: ""}]

            SelectableRow {
                id: option

                required property int index
                required property var modelData
                readonly property int choice: index < root.preview.choices.length ? index : -1

                width: column.width
                height: texts.height + 2 * Theme.gapSmall
                selected: choice === root.preview.choice
                focused: activeFocus
                border.width: activeFocus ? 2 : 1
                border.color: selected || activeFocus ? Theme.color.accent : Theme.color.line
                activeFocusOnTab: true
                Accessible.role: Accessible.RadioButton
                Accessible.name: modelData.text
                Accessible.checked: selected
                Keys.onSpacePressed: clicked()
                onClicked: root.preview.choice = choice

                Column {
                    id: texts
                    x: Theme.gap
                    y: Theme.gapSmall
                    width: option.width - 2 * x

                    SmallText {
                        width: texts.width
                        text: option.modelData.text
                        isData: option.choice >= 0
                        fixed: isData
                        wrapMode: Text.WrapAnywhere
                    }
                    SmallText {
                        width: texts.width
                        visible: text.length > 0
                        text: option.modelData.detail
                        quiet: true
                        wrapMode: Text.Wrap
                        maximumLineCount: 3
                    }
                }
            }
        }
    }
}
