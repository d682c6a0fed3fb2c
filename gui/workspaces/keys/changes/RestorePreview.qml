// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RestorePreview shows the progress of a ChangeRecovery, and every write and deletion that it plans.
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic as C
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property ChangeRecovery recovery
    property bool showsSteps: true

    width: parent.width
    spacing: Theme.gap

    ProgressTrack {
        width: parent.width
        visible: root.recovery.task.running
        fraction: root.recovery.task.progress
    }
    ErrorBox {
        width: parent.width
        visible: text.length > 0
        text: root.recovery.task.error
        canRetry: false
    }
    WrappedLabel {
        visible: root.showsSteps
        text: root.recovery.totals
        font.weight: Font.DemiBold
    }
    ListView {
        id: steps
        readonly property real rowHeight: Math.round(1.7 * Theme.smallSize)
        width: parent.width
        height: Math.min(count * rowHeight, 0.35 * root.Window.height)
        clip: true
        cacheBuffer: 0
        model: root.showsSteps ? root.recovery.steps : null
        C.ScrollBar.vertical: ThinScrollBar {}
        delegate: RowLayout {
            id: step
            required property restoreRow row
            width: steps.width - Theme.gapLarge
            height: steps.rowHeight

            SmallText {
                Layout.fillWidth: true
                text: step.row.name
                isData: true
                fixed: true
                elide: Text.ElideMiddle
            }
            SmallText {
                text: step.row.action
                color: step.row.removes ? Theme.color.danger
                    : step.row.writes ? Theme.color.accent : Theme.color.warning
            }
        }
    }
}
