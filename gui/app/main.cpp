// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/commit.h"
#include "cluster/common/base/version.h"
#include "gui/app/startup/app_icon.h"
#include "gui/app/startup/application.h"
#include "gui/app/startup/display_search.h"
#include "gui/app/startup/options.h"
#include "gui/app/startup/own_fonts.h"
#include "gui/app/startup/picture_run.h"
#include "gui/app/startup/qt_messages.h"
#include "gui/app/startup/quit_signals.h"
#include "gui/app/web/browser_display.h"
#include "gui/app/web/browser_tab.h"
#include "gui/app/window/window.h"
#include "gui/export/document/draw_page_main.h"
#include "gui/session/models/settings.h"
#include "gui/session/models/text/language.h"

#include <QGuiApplication>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <optional>
#include <string_view>

using namespace raftarium;

namespace {

// What the command line is answered in, before it is read as a whole: help and errors follow --lang. Empty: as the
// system prefers.
QString languageAskedFor(const QStringList& arguments) {
    for (qsizetype i = 1; i < arguments.size(); ++i)
        for (const QString& language : gui::Settings::languages())
            for (const char* option : {"--lang", "--language"}) {
                const QString name = QString::fromLatin1(option);
                if (arguments[i] == name + u'=' + language) return language;
                if (arguments[i] == name && arguments.value(i + 1) == language) return language;
            }
    return {};
}

// "0.1.0 (4abed1c)": the commit where it is known.
QString version() {
    const auto text = [](std::string_view bytes) { return QString::fromUtf8(bytes.data(), qsizetype(bytes.size())); };
    const QString commit = text(base::builtCommit());
    return text(base::raftariumVersion()) + (commit.isEmpty() ? commit : QStringLiteral(" (%1)").arg(commit));
}

bool hasArgument(int argc, char** argv, std::initializer_list<std::string_view> words) {
    return std::find_first_of(argv + 1, argv + argc, words.begin(), words.end()) != argv + argc;
}

// No display is named anywhere, so no window can be shown.
bool displayIsMissing(int argc, char** argv) {
    for (const char* name : {"DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM"}) {
        if (!qEnvironmentVariableIsEmpty(name)) return false;
    }
    return !hasArgument(argc, argv, {"-platform"});
}

}  // namespace

int main(int argc, char** argv) {
    std::signal(SIGPIPE, SIG_IGN);  // a write to whoever has gone fails, and does not end the app and its nodes
    if (const std::optional<int> status = gui::drawPageIfRequested(argc, argv)) return *status;
    // These options need no display, even if DISPLAY names a server that is gone.
    const bool onlyPrintsText = hasArgument(argc, argv, {"--help", "-h", "--version", "-v"});
    // An error is reported below, once the language is known.
    base::Result<std::unique_ptr<vnc::VirtualDisplay>> display = std::unique_ptr<vnc::VirtualDisplay>();
    if (!onlyPrintsText && hasArgument(argc, argv, {"--browser"})) display = gui::startBrowserDisplay();
    gui::chooseRenderer();
    // Qt 6.11's incremental garbage collector can free the properties of a live QML object. Zero collects in one step.
    qputenv("QV4_GC_TIMELIMIT", "0");
    // Without a display Qt ends the process with its own error. Pictures and help need none.
    const bool noDisplay = displayIsMissing(argc, argv);
    if (noDisplay || onlyPrintsText || !display) qputenv("QT_QPA_PLATFORM", "offscreen");
    std::optional<gui::DisplaySearch> search(std::in_place);
    QGuiApplication app(argc, argv);
    search.reset();
    gui::dropFalseQtWarning();
    QGuiApplication::setOrganizationName(QStringLiteral("raftarium"));
    QGuiApplication::setApplicationName(QStringLiteral("raftarium"));
    QGuiApplication::setApplicationDisplayName(QStringLiteral("Raftarium"));
    QGuiApplication::setApplicationVersion(version());
    QGuiApplication::setDesktopFileName(QStringLiteral("raftarium"));  // by which Wayland finds the icon
    QGuiApplication::setWindowIcon(gui::appIcon());
    const int ownFonts = gui::loadOwnFonts(gui::ownFontsFolder());  // before the theme chooses among them
    // Qt would thicken the bold weight of a variable font, such as conda-forge's Noto Sans CJK, until strokes merge.
    if (ownFonts == 0) qputenv("QT_NO_SYNTHESIZED_BOLD", "1");
    gui::Language language;
    language.use(languageAskedFor(QGuiApplication::arguments()));
    const auto options = gui::parseOptions(QGuiApplication::arguments());
    if (!options.ok()) return gui::complain(options.error());
    if (!options->textAndExit.isEmpty()) {
        std::fputs(qPrintable(options->textAndExit), stdout);
        return 0;
    }
    if (!display) return gui::complain(display.error());
    const bool isPicture = gui::PictureRun::isAsked(*options);
    if (noDisplay && !isPicture) {
        std::fprintf(stderr, "raftarium: %s\n",
                     qPrintable(QCoreApplication::translate(
                         "Main",
                         "No display is available. To use the app in a browser, add --browser. To run a cluster "
                         "without the app, use: raftariumctl cluster start demo")));
        return 1;
    }
    gui::checkRenderer();
    const gui::QuitSignals quitSignals;
    std::optional<gui::BrowserTab> tab;
    if (*display) {
        if (const base::Status started = tab.emplace(**display, options->browser).start(); !started)
            return gui::complain(started.error());
    }
    gui::Application application(*options, language);
    if (application.window() == nullptr) return 1;
    if (const base::Status opened = application.open(); !opened) return gui::complain(opened.error());
    if (tab) {
        tab->setLanguageHandler([&application](const QString& tag) { application.followBrowserLanguage(tag); });
        tab->announce();
    }
    const int code = QGuiApplication::exec();
    const base::Status closed = application.close();
    return closed ? code : gui::complain(closed.error());
}
