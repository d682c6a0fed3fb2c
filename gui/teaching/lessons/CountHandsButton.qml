// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button turns the entry of class votes on and off.
import Raftarium.Theme

PushButton {
    objectName: "lessonCount"
    text: qsTr("Count hands")
    hint: qsTr("Have the class vote, discuss and vote again, and enter the number of raised hands each time")
    checkable: true
}
