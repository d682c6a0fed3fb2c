// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ActionButton is a PushButton that also responds to Enter.
import QtQuick
import Raftarium.Theme

PushButton {
    Keys.onReturnPressed: clicked()
    Keys.onEnterPressed: clicked()
}
