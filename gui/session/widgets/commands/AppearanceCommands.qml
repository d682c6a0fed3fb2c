// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These commands change the theme, the zoom and the language.
import QtQuick
import Raftarium.Theme
import Raftarium.Widgets

CommandGroup {
    id: root

    title: qsTr("Appearance")

    Command { name: "viewMenu"; title: qsTr("View"); menus: ["main"]; submenu: "view" }
    Command {
        name: "language"
        title: qsTr("Language")
        menus: ["main"]
        choices: () => [["English", "en", "英语"], ["简体中文", "zh_CN", "Chinese"]].map(([title, name, other]) => ({
            title, words: `language 语言 ${other}`, isData: true, checked: Qt.uiLanguage === name,
            run: () => root.session.settings.language = name}))
    }

    Command {
        name: "theme"
        title: Theme.dark ? qsTr("Switch to the Projector theme") : qsTr("Switch to the Night theme")
        keys: ["T"]
        menus: ["view"]
        onTriggered: Theme.toggle()
    }
    Command {
        name: "motion"
        title: qsTr("Reduce motion")
        keys: ["R"]
        menus: ["view"]
        checked: Theme.reducedMotion
        onTriggered: Theme.reducedMotion = !checked
    }
    Command {
        name: "zoomIn"
        title: qsTr("Zoom in")
        keys: ["Ctrl++", "Ctrl+="]
        whyNot: Theme.scale > Theme.u || Theme.scale >= 2 ? qsTr("This is the largest size that fits the window.") : ""
        onTriggered: Theme.scale = Theme.u * 1.1
    }
    Command {
        name: "zoomOut"
        title: qsTr("Zoom out")
        keys: ["Ctrl+-"]
        whyNot: Theme.scale <= 0.7 ? qsTr("This is the smallest size.") : ""
        onTriggered: Theme.scale = Theme.u / 1.1
    }
    Command {
        name: "zoomReset"
        title: qsTr("Reset zoom")
        keys: ["Ctrl+0"]
        whyNot: Theme.scale === 1 ? qsTr("This is already the normal size.") : ""
        onTriggered: Theme.scale = 1
    }
}
