// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The window's keys on keyboards that write something else with them. Digits stand behind Shift on French and Czech
// ones, and a Cyrillic or Greek one has no Latin letters at all: there a key counts by its place, as the Latin letter
// or digit that is printed on it too. While a text is typed only commands (Ctrl+C) are read so.
#pragma once

#include <QKeyEvent>
#include <QObject>

#include <optional>

class QWindow;

namespace raftarium::gui {

bool typesText();  // a text field has the focus

class KeyPlaces : public QObject {
public:
    explicit KeyPlaces(QObject* parent = nullptr);  // from here on, for all windows of the app

    // The key that this one stands for; nullopt: itself. `place`: its number, as X11 and Wayland count keys.
    static std::optional<Qt::Key> keyAt(quint32 place, int key, Qt::KeyboardModifiers modifiers);

protected:
    bool eventFilter(QObject* object, QEvent* event) override;
};

}  // namespace raftarium::gui
