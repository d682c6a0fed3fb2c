// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/options.h"

#include "gui/app/startup/option_table.h"
#include "gui/app/workspaces/workspace_navigator.h"
#include "gui/session/files/path_kind.h"
#include "gui/session/models/settings.h"
#include "gui/session/models/text/typed_path.h"
#include "gui/views/host/view_list.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace raftarium::gui {

namespace {

// What Qt itself writes into --help. It asks the app's translation first.
[[maybe_unused]] constexpr const char* kOfQt[] = {
    QT_TRANSLATE_NOOP("QCommandLineParser", "Usage: %1"), QT_TRANSLATE_NOOP("QCommandLineParser", "[options]"),
    QT_TRANSLATE_NOOP("QCommandLineParser", "Options:"), QT_TRANSLATE_NOOP("QCommandLineParser", "Arguments:")};

QString say(const char* text) { return QCoreApplication::translate("Options", text); }

base::Error wrong(const char* option, const QString& value, base::TextTemplate allowed) {
    return base::sayError(base::Errc::invalidArgument, {RAFTARIUM_TEXT("Options", "--{0} {1}: expected {2}"),
                                                        {option, value.toStdString(), base::Text{allowed, {}}}});
}

base::Result<double> numberIn(const char* option, const QString& value, double least, double most,
                              base::TextTemplate allowed) {
    bool ok = false;
    const double number = value.toDouble(&ok);
    if (!ok || !(number >= least && number <= most)) return wrong(option, value, allowed);
    return number;
}

// A file manager passes URLs, and a shell does not expand the tilde in `--offline=~/data`.
QString pathOfArgument(const QString& argument) {
    return QFileInfo::exists(argument) ? argument : pathOfTyped(argument);
}

base::Status parsePaths(const QCommandLineParser& parser, Options& options) {
    options.replay = parser.value(QStringLiteral("replay"));
    const QStringList wal = parser.values(QStringLiteral("wal"));
    for (const QString& path : parser.values(QStringLiteral("offline")) + wal)
        options.offlinePaths.append(pathOfArgument(path));
    const QStringList positional = parser.positionalArguments();
    for (const QString& argument : positional) {
        const QString path = pathOfArgument(argument);
        const PathKind kind = inspectPath(QFileInfo(path).absoluteFilePath()).kind;
        // A single word may also have been meant for an option.
        if (kind == PathKind::Missing && !argument.contains(QLatin1Char('/')))
            return base::sayError(base::Errc::invalidArgument,
                                  {RAFTARIUM_TEXT("Options", "there is no file or folder named “{0}”; see --help"),
                                   {argument.toStdString()}});
        if (kind == PathKind::Situation && positional.size() == 1) {
            options.situation = path;
        } else if (kind >= PathKind::Lesson && kind <= PathKind::Schedule && positional.size() == 1) {
            (kind == PathKind::Lesson     ? options.lesson
             : kind == PathKind::Exercise ? options.exercise
                                          : options.schedule) = path;
        } else if (kind == PathKind::Recording && options.replay.isEmpty()) {
            options.replay = path;
        } else {
            options.offlinePaths.append(path);
        }
    }
    if (!options.replay.isEmpty() && !options.offlinePaths.isEmpty())
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Options", "cannot open {0} together with the recording {1}"),
                               {options.offlinePaths.front().toStdString(), options.replay.toStdString()}});
    options.workspace = parser.value(QStringLiteral("workspace"));
    if (parser.isSet(QStringLiteral("workspace")) && !WorkspaceNavigator::names().contains(options.workspace))
        return wrong("workspace", options.workspace, RAFTARIUM_TEXT("Options", "cluster, keys or wal"));
    if (options.workspace.isEmpty() && !wal.isEmpty()) options.workspace = QStringLiteral("wal");
    return {};
}

bool setsOnlyAppearance(const QCommandLineParser& parser) {
    QStringList names = parser.optionNames();
    for (const char* name :
         {"theme", "language", "lang", "size", "scale", "browser", "port", "listen", "shared-folder"})
        names.removeAll(QLatin1String(name));
    return names.isEmpty() && parser.positionalArguments().isEmpty();
}

base::Status readSharing(const QCommandLineParser& parser, Options& options) {
    constexpr qsizetype kMaxUrlLength = 200;  // a longer one gives a QR code that is too dense for a projector
    const QString port = parser.value(QStringLiteral("share-port")),
                  typed = parser.value(QStringLiteral("share-url")).trimmed();
    options.sharePort = port.toUShort();
    if (parser.isSet(QStringLiteral("share-port")) && options.sharePort == 0)
        return wrong("share-port", port, RAFTARIUM_TEXT("Options", "a port from 1 to 65535"));
    if (!parser.isSet(QStringLiteral("share-url"))) return {};
    QUrl url(typed, QUrl::StrictMode);
    const bool isTls = url.scheme() == u"https";
    if (url.port() == (isTls ? 443 : 80)) url.setPort(-1);  // as browsers write an origin
    options.shareUrl =
        url.adjusted(url.path() == u"/" ? QUrl::RemovePath : QUrl::StripTrailingSlash).toString(QUrl::FullyEncoded);
    if (!url.isValid() || (!isTls && url.scheme() != u"http") || url.host().isEmpty() || url.host().contains(u':') ||
        !url.userInfo().isEmpty() || url.hasQuery() || url.hasFragment() || options.shareUrl.size() > kMaxUrlLength)
        return wrong(
            "share-url", typed,
            RAFTARIUM_TEXT("Options", "an address of up to 200 characters, such as https://class.example.org"));
    return {};
}

base::Status readEngine(const QCommandLineParser& parser, Options& options) {
    options.engine = parser.value(QStringLiteral("engine"));
    options.etcdProgram = parser.value(QStringLiteral("etcd-program"));
    if (options.etcdProgram.contains(u'/')) options.etcdProgram = pathOfArgument(options.etcdProgram);
    if (options.engine.isEmpty() && !options.etcdProgram.isEmpty()) options.engine = QStringLiteral("etcd");
    if (options.engine.isEmpty() || options.engine == QLatin1String("etcd")) return {};
    if (options.engine != QLatin1String("raftarium"))
        return wrong("engine", options.engine, RAFTARIUM_TEXT("Options", "raftarium or etcd"));
    if (options.etcdProgram.isEmpty()) return {};
    return wrong("engine", options.engine, RAFTARIUM_TEXT("Options", "etcd when --etcd-program is given"));
}

}  // namespace

const QStringList& tabNames() {
    static const QStringList names{QStringLiteral("node"),    QStringLiteral("log"),     QStringLiteral("keys"),
                                   QStringLiteral("watches"), QStringLiteral("leases"),  QStringLiteral("wal"),
                                   QStringLiteral("storage"), QStringLiteral("members"), QStringLiteral("security"),
                                   QStringLiteral("console"), QStringLiteral("rules")};
    return names;
}

base::Result<Options> parseOptions(const QStringList& arguments) {
    QCommandLineParser parser;
    parser.setApplicationDescription(say(QT_TRANSLATE_NOOP("Options", "Watch a real Raft cluster in action.")));
    for (const KnownOption& known : knownOptions()) {
        QStringList names{QLatin1String(known.name)};
        if (names.first() == QLatin1String("help")) names.prepend(QStringLiteral("h"));
        if (names.first() == QLatin1String("language")) names.append(QStringLiteral("lang"));
        const std::string help = known.withChoices(say(known.text).toStdString());
        parser.addOption({names, QString::fromStdString(help), QLatin1String(known.value)});
    }
    parser.addPositionalArgument(
        QStringLiteral("path"),
        say(QT_TRANSLATE_NOOP("Options",
                              "Situation to open, recording to replay (same as --replay), or files to open (same "
                              "as --offline).")),
        QStringLiteral("[path...]"));

    Options options;
    if (!parser.parse(arguments)) return base::Error{base::Errc::invalidArgument, parser.errorText().toStdString()};
    if (const base::Status parsed = parseRemoteOptions(parser, options.remote); !parsed) return parsed.error();
    if (const base::Status parsed = parseBrowserOptions(parser, options.browser); !parsed) return parsed.error();
    options.lesson = parser.value(QStringLiteral("lesson"));
    options.schedule = parser.value(QStringLiteral("schedule"));
    options.exercise = parser.value(QStringLiteral("exercise"));
    if (const base::Status parsed = parsePaths(parser, options); !parsed) return parsed.error();
    if (parser.isSet(QStringLiteral("help"))) options.textAndExit = parser.helpText();
    if (parser.isSet(QStringLiteral("version")))
        options.textAndExit = QCoreApplication::applicationName() + QLatin1Char(' ') +
                              QCoreApplication::applicationVersion() + QLatin1Char('\n');
    options.open = parser.value(QStringLiteral("open"));
    options.browseLessons = parser.isSet(QStringLiteral("lessons"));
    options.plainStart = setsOnlyAppearance(parser);
    options.student = parser.value(QStringLiteral("student")).trimmed();
    options.submissions = pathOfArgument(parser.value(QStringLiteral("submissions")));
    options.record = parser.value(QStringLiteral("record"));
    options.screenshot = parser.value(QStringLiteral("screenshot"));
    options.frameStats = parser.value(QStringLiteral("frame-stats"));

    options.film = parser.value(QStringLiteral("film"));
    options.redactValues = parser.isSet(QStringLiteral("redact-values"));
    options.tls = parser.isSet(QStringLiteral("tls"));
    options.clientCertAuth = parser.isSet(QStringLiteral("client-cert-auth"));

    options.theme = parser.value(QStringLiteral("theme"));
    if (!options.theme.isEmpty() && options.theme != QLatin1String("night") &&
        options.theme != QLatin1String("projector"))
        return wrong("theme", options.theme, RAFTARIUM_TEXT("Options", "night or projector"));
    options.language = parser.value(QStringLiteral("language"));
    if (!options.language.isEmpty() && !Settings::languages().contains(options.language))
        return wrong("language", options.language, RAFTARIUM_TEXT("Options", "en or zh_CN"));
    if (const base::Status engine = readEngine(parser, options); !engine) return engine.error();
    if (const base::Status sharing = readSharing(parser, options); !sharing) return sharing.error();
    options.pace = parser.value(QStringLiteral("pace"));
    if (!options.pace.isEmpty() &&
        !QStringList{QStringLiteral("classroom"), QStringLiteral("paper"), QStringLiteral("etcd")}.contains(
            options.pace))
        return wrong("pace", options.pace, RAFTARIUM_TEXT("Options", "classroom, paper or etcd"));
    if (const QString value = parser.value(QStringLiteral("nodes")); !value.isEmpty()) {
        bool ok = false;
        options.nodes = value.toInt(&ok);
        if (!ok || options.nodes < 1 || options.nodes > 9)
            return wrong("nodes", value, RAFTARIUM_TEXT("Options", "a number from 1 to 9"));
    }
    if (const QString value = parser.value(QStringLiteral("step")); !value.isEmpty()) {
        const auto step = numberIn("step", value, 1, 999, RAFTARIUM_TEXT("Options", "a number of 1 or more"));
        if (!step.ok()) return step.error();
        options.lessonStep = static_cast<int>(*step);
    }
    if (const QString view = parser.value(QStringLiteral("view")); !view.isEmpty()) {
        options.view = static_cast<int>(ViewList::names().indexOf(view));
        if (options.view < 0)
            return base::sayError(base::Errc::invalidArgument,
                                  {RAFTARIUM_TEXT("Options", "--view {0}: expected one of {1}"),
                                   {view.toStdString(), ViewList::names().join(QLatin1String(", ")).toStdString()}});
    }
    options.viewPinned = parser.isSet(QStringLiteral("view")) || parser.isSet(QStringLiteral("select"));
    const QStringList tabs = parser.value(QStringLiteral("tab")).split(QLatin1Char(','), Qt::SkipEmptyParts);
    for (const QString& name : tabs) {
        const auto tab = static_cast<int>(tabNames().indexOf(name));
        if (tab < 0 || tabs.size() > 2 || tab == options.tab)
            return wrong("tab", parser.value(QStringLiteral("tab")),
                         RAFTARIUM_TEXT("Options",
                                        "one or two of these tabs: node, log, keys, watches, leases, wal, storage, "
                                        "members, security, console, rules"));
        (options.tab < 0 ? options.tab : options.tabBeside) = tab;
    }
    options.inspect = parser.isSet(QStringLiteral("inspect")) || options.tabBeside >= 0;
    options.select = parser.value(QStringLiteral("select"));
    if (const QString value = parser.value(QStringLiteral("seek")); !value.isEmpty()) {
        const auto seconds =
            numberIn("seek", value, 0, 1e6, RAFTARIUM_TEXT("Options", "a non-negative number of seconds"));
        if (!seconds.ok()) return seconds.error();
        options.seek = *seconds;
    }
    if (const QString value = parser.value(QStringLiteral("at")); !value.isEmpty()) {
        const auto seconds =
            numberIn("at", value, 0, 3600, RAFTARIUM_TEXT("Options", "a number of seconds from 0 to 3600"));
        if (!seconds.ok()) return seconds.error();
        options.atSeconds = *seconds;
    }
    if (const QString value = parser.value(QStringLiteral("film-seconds")); !value.isEmpty()) {
        const auto seconds =
            numberIn("film-seconds", value, 0.001, 3600, RAFTARIUM_TEXT("Options", "a number of seconds up to 3600"));
        if (!seconds.ok()) return seconds.error();
        options.filmSeconds = *seconds;
    }
    if (const QString value = parser.value(QStringLiteral("film-speed")); !value.isEmpty()) {
        const auto speed =
            numberIn("film-speed", value, 0.001, 1, RAFTARIUM_TEXT("Options", "a number from 0.001 to 1"));
        if (!speed.ok()) return speed.error();
        options.filmSpeed = *speed;
    }
    if (const QString value = parser.value(QStringLiteral("scale")); !value.isEmpty()) {
        const auto scale = numberIn("scale", value, Settings::kScaleLeast, Settings::kScaleMost,
                                    RAFTARIUM_TEXT("Options", "a number from 0.7 to 2"));
        if (!scale.ok()) return scale.error();
        options.scale = *scale;
    }
    if (const QString value = parser.value(QStringLiteral("size")); !value.isEmpty()) {
        static const QRegularExpression form(QStringLiteral("^(\\d{3,4})x(\\d{3,4})$"));
        const QRegularExpressionMatch match = form.match(value);
        options.size = {match.captured(1).toInt(), match.captured(2).toInt()};
        if (options.size.width() < kWidthLeast || options.size.height() < kHeightLeast)
            return wrong("size", value,
                         RAFTARIUM_TEXT("Options", "width x height in pixels, at least 900x600, such as 1600x1000"));
    }
    return options;
}

}  // namespace raftarium::gui
