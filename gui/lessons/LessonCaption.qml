// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The band above the picture while a lesson is open: its sentence with the new words, and what can be done about it. The
// way on stands with the timeline (StepButtons.qml). What is said changes nothing else: the band is always as high. Where there
// is no room beside the picture, a question stands here, and makes the band higher.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

CaptionFrame {
    id: root

    required property LessonPlayer lessons
    property bool asksHere: false  // questions have no column of their own
    property string happening      // what the cluster does now
    signal termAsked(string term)  // a new word was clicked

    readonly property int standing: lessons.standing
    readonly property bool asking: asksHere && lessons.question.length > 0 && standing !== LessonPlayer.Ended
    readonly property bool working: standing === LessonPlayer.Working || standing === LessonPlayer.Returning
    // The next caption is there at once, mostly; where it takes time, what happens meanwhile is said, unless the lesson has
    // said it already.
    readonly property bool telling: lessons.lasting && happening.length > 0

    implicitHeight: Math.max(plainHeight, asking ? questionHere.height + 3 * Theme.gap : 0)

    function safe(text: string): string { return text.replace(/&/g, "&amp;").replace(/</g, "&lt;").replace(/\u00a0/g, "&nbsp;") }
    // A line does not end inside a Chinese word, nor at a hyphen: U+2060 joins.
    function together(term: string): string { return HanLine.has(term) ? Array.from(term).join("\u2060") : safe(term).replace(/-/g, "\u2060-\u2060") }
    // As styled text, with the new words as links.
    function marked(text: string): string {
        let out = "", rest = text
        for (const term of lessons.terms) {
            const at = rest.indexOf(term)
            if (at < 0)
                continue
            out += safe(rest.slice(0, at)) + "<a href=\"" + encodeURIComponent(term) + "\"><b>" + together(term) + "</b></a>"
            rest = rest.slice(at + term.length)
        }
        return out + safe(rest)
    }

    Text {
        id: caption
        objectName: "lessonCaption"
        visible: !root.asking
        anchors { left: parent.left; leftMargin: root.sheet ? 0 : 1.5 * Theme.gapLarge; right: deeds.left; rightMargin: Theme.gapLarge; verticalCenter: parent.verticalCenter }
        height: root.bodyHeight
        readonly property string said: root.telling ? root.happening : root.lessons.caption
        text: root.telling ? root.safe(said)
            : root.marked(said) + (root.lessons.hint.length > 0 ? "<br><font color=\"" + Theme.color.warning + "\">" + root.safe(root.lessons.hint) + "</font>" : "")
        textFormat: Text.StyledText
        color: root.working && !root.lessons.announcing ? Theme.color.dim : Theme.color.text
        linkColor: Theme.color.accent
        font.family: Theme.sans
        font.pixelSize: root.letters
        font.weight: root.sheet ? Font.DemiBold : Font.Medium
        font.preferShaping: !said.includes("0x")  // as in TextLabel
        wrapMode: Text.Wrap
        verticalAlignment: Text.AlignVCenter
        // What is too long for two lines gets smaller rather than losing its end.
        fontSizeMode: Text.Fit
        minimumPixelSize: Theme.bodySize
        onLinkActivated: link => root.termAsked(decodeURIComponent(link))
        Accessible.role: Accessible.StaticText
        Accessible.name: said + (root.lessons.hint.length > 0 ? " " + root.lessons.hint : "")
        HoverHandler { cursorShape: caption.hoveredLink.length > 0 ? Qt.PointingHandCursor : Qt.ArrowCursor }
    }
    Column {
        id: questionHere
        visible: root.asking
        anchors { left: parent.left; leftMargin: Theme.gapLarge; right: parent.right; rightMargin: Theme.gapLarge; top: parent.top; topMargin: 1.5 * Theme.gap }
        spacing: Theme.gap
        TextLabel {
            objectName: root.asking ? "lessonQuestion" : ""
            width: deeds.x - questionHere.x - Theme.gapLarge
            height: Math.max(implicitHeight, deeds.height)
            text: root.asking ? root.lessons.question : ""
            font.pixelSize: Theme.headingSize
            font.weight: Font.DemiBold
            wrapMode: Text.Wrap
            elide: Text.ElideNone
        }
        LessonChoices { id: choices; width: parent.width; lessons: root.lessons; open: root.asking; beside: true }
        TextLabel {
            // After the reveal the caption says why; there is no other place for it here.
            width: parent.width
            visible: text.length > 0
            textFormat: Text.StyledText
            linkColor: Theme.color.accent
            onLinkActivated: link => root.termAsked(decodeURIComponent(link))
            text: root.standing === LessonPlayer.Told ? root.marked(root.lessons.caption) : root.lessons.urged ? qsTr("Choose an answer first, or press “Reveal” again to skip.") : ""
            color: root.standing === LessonPlayer.Told ? Theme.color.text : Theme.color.warning
            font.pixelSize: Theme.headingSize
            wrapMode: Text.Wrap
            elide: Text.ElideNone
        }
    }
    Row {
        id: deeds
        anchors { right: parent.right; rightMargin: Theme.gapLarge; top: parent.top; topMargin: root.asking ? 1.5 * Theme.gap : (root.plainHeight - height) / 2 }
        spacing: Theme.gap
        PushButton {
            objectName: "lessonSolution"
            visible: root.standing === LessonPlayer.Doing
            text: qsTr("Show me")
            hint: qsTr("Show one possible solution")
            onClicked: root.lessons.showSolution()
        }
        PushButton {
            visible: root.standing === LessonPlayer.Failed
            text: qsTr("Reset this step")
            hint: qsTr("Start a new cluster and replay the lesson up to this step")
            onClicked: root.lessons.restore()
        }
        PushButton {
            objectName: "lessonAgain"
            visible: root.standing === LessonPlayer.Failed
            text: qsTr("Keep waiting")
            primary: true
            onClicked: root.lessons.again()
        }
        PushButton {
            objectName: "lessonCount"
            visible: root.asking && root.standing === LessonPlayer.Asking
            text: qsTr("Count hands")
            checked: choices.counting
            hint: qsTr("Have the class vote, discuss and vote again, and enter the number of raised hands each time")
            onClicked: choices.counting = !choices.counting
        }
    }
}
