// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/node/terminal.h"

#include "gui/session/models/platform.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QProcess>
#include <QProcessEnvironment>
#include <QStandardPaths>

namespace raftarium::gui {

namespace {

struct KnownTerminal {
    const char* name;
    const char* before;  // null: the command follows at once
};
constexpr KnownTerminal kTerminals[] = {{"x-terminal-emulator", "-e"},
                                        {"gnome-terminal", "--"},
                                        {"konsole", "-e"},
                                        {"xfce4-terminal", "-x"},
                                        {"mate-terminal", "-x"},
                                        {"kgx", "--"},
                                        {"kitty", nullptr},
                                        {"foot", nullptr},
                                        {"alacritty", "-e"},
                                        {"xterm", "-e"}};

QStringList wordsBefore(const QString& path) {
    const QString name = QFileInfo(path).fileName();
    for (const KnownTerminal& known : kTerminals)
        if (name == QLatin1String(known.name))
            return known.before ? QStringList{QString::fromLatin1(known.before)} : QStringList();
    return {QStringLiteral("-e")};  // as xterm, which most follow
}

}  // namespace

std::optional<TerminalProgram> findTerminal() {
    if (Platform::inBrowser()) return std::nullopt;  // the tab cannot show another program's window
    QStringList names{qEnvironmentVariable("TERMINAL")};
    for (const KnownTerminal& known : kTerminals) names << QString::fromLatin1(known.name);
    for (const QString& name : names) {
        const QString path = name.isEmpty() ? QString() : QStandardPaths::findExecutable(name);
        if (!path.isEmpty()) return TerminalProgram{path, wordsBefore(path)};
    }
    return std::nullopt;
}

bool openTerminal(const TerminalProgram& terminal, const QStringList& variables, const QString& greeting) {
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("PATH"), QCoreApplication::applicationDirPath() + QLatin1Char(':') +
                                                   environment.value(QStringLiteral("PATH")));
    // Some terminals start their windows in a process that runs already, with an environment of its own: so the shell
    // gets the variables by env(1), too.
    QStringList command = terminal.before;
    command << QStringLiteral("env") << QStringLiteral("PATH=") + environment.value(QStringLiteral("PATH")) << variables
            << QStringLiteral("sh") << QStringLiteral("-c")
            << QStringLiteral("printf '%s\\n' \"$1\"; exec \"${SHELL:-sh}\"") << QStringLiteral("sh") << greeting;
    QProcess program;
    program.setProgram(terminal.path);
    program.setArguments(command);
    program.setProcessEnvironment(environment);
    program.setWorkingDirectory(QDir::homePath());
    return program.startDetached();
}

}  // namespace raftarium::gui
