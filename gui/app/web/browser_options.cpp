// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/web/browser_options.h"

#include "gui/session/models/text/typed_path.h"

#include <QCommandLineParser>
#include <QDir>

namespace raftarium::gui {

base::Status parseBrowserOptions(const QCommandLineParser& parser, BrowserOptions& options) {
    const auto isSet = [&parser](const char* name) { return parser.isSet(QLatin1String(name)); };
    const auto value = [&parser](const char* name) { return parser.value(QLatin1String(name)).trimmed(); };
    const auto reject = [](base::TextTemplate text, const std::string& argument) {
        return base::sayError(base::Errc::invalidArgument, {text, {argument}});
    };
    options.enabled = isSet("browser");
    for (const char* name : {"port", "listen", "shared-folder"})
        if (isSet(name) && !options.enabled) return reject(RAFTARIUM_TEXT("Options", "--{0} needs --browser"), name);
    for (const char* name : {"screenshot", "film", "size"})
        if (isSet(name) && options.enabled)
            return reject(RAFTARIUM_TEXT("Options", "--{0} cannot be used with --browser"), name);

    if (isSet("port")) {
        bool valid = false;
        options.port = value("port").toUShort(&valid);
        if (!valid)
            return reject(RAFTARIUM_TEXT("Options", "--port {0}: expected a port up to 65535, or 0 for any free port"),
                          value("port").toStdString());
    }
    if (isSet("listen") && value("listen") != u"localhost") options.address = value("listen").remove(u'[').remove(u']');
    const QString folder = value("shared-folder");
    options.sharedFolder = QDir::cleanPath(pathOfTyped(folder.isEmpty() ? QStringLiteral("~/Raftarium") : folder));
    return {};
}

}  // namespace raftarium::gui
