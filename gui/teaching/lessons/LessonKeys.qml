// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonKeys lets the arrow keys and a presenter's clicker step through a lesson.
import QtQuick
import Raftarium.Lessons

Item {
    id: root

    required property LessonPlayer lessons  // may be null
    signal nextPressed()

    Shortcut {
        sequences: ["Right", "PgDown"]
        enabled: root.lessons?.canGoNext ?? false
        autoRepeat: false  // a held key must not skip captions or questions
        onActivated: root.nextPressed()
    }
    Shortcut {
        sequences: ["Left", "PgUp"]
        enabled: root.lessons?.canGoBack ?? false
        onActivated: root.lessons.goBack()
    }
}
