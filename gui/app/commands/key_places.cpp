// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/commands/key_places.h"

#include <QGuiApplication>
#include <QInputMethodQueryEvent>
#include <QWindow>

#include <string_view>

// Of QtGui, which QtTest uses as well: a key goes to the shortcuts first, then to the window.
QT_BEGIN_NAMESPACE
Q_GUI_EXPORT void qt_handleKeyEvent(QWindow* window, QEvent::Type type, int key, Qt::KeyboardModifiers modifiers,
                                    const QString& text = QString(), bool repeated = false, ushort count = 1);
QT_END_NAMESPACE

namespace raftarium::gui {

namespace {

// The four rows of a keyboard: place of the first key, and what is printed there on an American one.
struct KeyRow {
    quint32 first;
    std::string_view keys;
};
constexpr KeyRow kKeyRows[] = {{10, "1234567890"}, {24, "QWERTYUIOP[]"}, {38, "ASDFGHJKL"}, {52, "ZXCVBNM"}};
constexpr int kFirstForeignLetter = 0x370;    // Greek, Cyrillic and what follows; before it are forms of Latin letters
constexpr int kSpecialKeys = Qt::Key_Escape;  // Qt's keys that write nothing begin here

}  // namespace

bool typesText() {
    QObject* focus = QGuiApplication::focusObject();
    QInputMethodQueryEvent asks(Qt::ImEnabled);
    return focus && QCoreApplication::sendEvent(focus, &asks) && asks.value(Qt::ImEnabled).toBool();
}

KeyPlaces::KeyPlaces(QObject* parent) : QObject(parent) { QCoreApplication::instance()->installEventFilter(this); }

std::optional<Qt::Key> KeyPlaces::keyAt(quint32 place, int key, Qt::KeyboardModifiers modifiers) {
    if (key >= kSpecialKeys || key == 0) return std::nullopt;
    // Virtual keyboards, such as those of Wayland, give a letter any code.
    if (key >= Qt::Key_A && key <= Qt::Key_Z) return std::nullopt;
    for (const KeyRow& row : kKeyRows) {
        if (place < row.first || place >= row.first + row.keys.size()) continue;
        const char printed = row.keys[place - row.first];
        const bool isDigit = printed >= '0' && printed <= '9';
        // What AltGr writes there is meant; Shift+& is 1 already.
        const bool isSign = key == Qt::Key_BracketLeft || key == Qt::Key_BracketRight || key == Qt::Key_Question;
        if (isDigit ? (key < Qt::Key_0 || key > Qt::Key_9) && !isSign && !(modifiers & Qt::ShiftModifier)
                    : key >= kFirstForeignLetter)
            return static_cast<Qt::Key>(printed);
    }
    return std::nullopt;
}

bool KeyPlaces::eventFilter(QObject* object, QEvent* event) {
    const bool isKey = event->type() == QEvent::KeyPress || event->type() == QEvent::KeyRelease;
    auto* window = isKey ? qobject_cast<QWindow*>(object) : nullptr;
    if (!window) return false;
    const auto& pressed = static_cast<const QKeyEvent&>(*event);
    const auto key = keyAt(pressed.nativeScanCode(), pressed.key(), pressed.modifiers());
    const bool isCommand = pressed.modifiers() & (Qt::ControlModifier | Qt::AltModifier);
    if (!key || (!isCommand && typesText())) return false;
    // It comes back here without a place.
    qt_handleKeyEvent(window, event->type(), *key, pressed.modifiers(),
                      isCommand ? QString() : QString(QChar(static_cast<char16_t>(*key))).toLower(),
                      pressed.isAutoRepeat());
    return true;
}

}  // namespace raftarium::gui
