// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/web/browser_tab.h"

#include "cluster/web/classroom/local_addresses.h"
#include "gui/app/commands/key_places.h"
#include "gui/app/startup/picture_run.h"
#include "gui/app/web/browser_display.h"
#include "gui/session/models/platform.h"

#include <QClipboard>
#include <QDirIterator>
#include <QGuiApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QScopedValueRollback>
#include <QScreen>
#include <QWindow>

#include <algorithm>
#include <cmath>
#include <cstdio>

namespace raftarium::gui {
namespace {

// The gateway serves files from memory, so no request can name a path on disk.
std::map<std::string, std::string> pageFiles() {
    std::map<std::string, std::string> files;
    const auto add = [&files](const QString& path, const QString& source) {
        if (QFile file(source); file.open(QIODevice::ReadOnly))
            files[path.toStdString()] = file.readAll().toStdString();
    };
    const auto addScripts = [&add](const QString& prefix, const QString& folder) {
        QDirIterator found(folder, {QStringLiteral("*.js")}, QDir::Files,
                           QDirIterator::Subdirectories | QDirIterator::FollowSymlinks);
        while (found.hasNext()) {
            const QString source = found.next();
            add(prefix + source.mid(folder.size()), source);
        }
    };
    // The page changes its address to /app, to hide the token.
    for (const char* path : {"/", "/app"}) add(QLatin1String(path), QStringLiteral(":/web/index.html"));
    addScripts({}, QStringLiteral(":/web"));
    for (const char* part : {"/core", "/vendor"})
        addScripts(QStringLiteral("/novnc") + QLatin1String(part), noVncFolder() + QLatin1String(part));
    return files;
}

// The browser draws the pointer, so it has the look and resolution of the user's system.
const char* cssCursor(Qt::CursorShape shape) {
    switch (shape) {
        case Qt::PointingHandCursor:
            return "pointer";
        case Qt::IBeamCursor:
            return "text";
        case Qt::CrossCursor:
            return "crosshair";
        case Qt::OpenHandCursor:
            return "grab";
        case Qt::ClosedHandCursor:
            return "grabbing";
        case Qt::SplitHCursor:
        case Qt::SizeHorCursor:
            return "col-resize";
        case Qt::SplitVCursor:
        case Qt::SizeVerCursor:
            return "row-resize";
        default:
            return "default";
    }
}

// Returns the window that was created last among the visible ones: the audience window, or else the main window.
QWindow* frontWindow() {
    const QWindowList windows = QGuiApplication::topLevelWindows();
    const auto found = std::find_if(windows.rbegin(), windows.rend(), std::mem_fn(&QWindow::isVisible));
    return found == windows.rend() ? nullptr : *found;
}

void advise(const QString& text) { std::fprintf(stderr, "%s\n", qPrintable(text)); }

}  // namespace

BrowserTab::BrowserTab(vnc::VirtualDisplay& display, BrowserOptions options)
    : m_display(display), m_options(std::move(options)) {
    m_arrangeTimer.setSingleShot(true);
    m_stateTimer.callOnTimeout(this, &BrowserTab::sendState);
    m_arrangeTimer.callOnTimeout(this, &BrowserTab::arrangeWindows);
}

base::Status BrowserTab::start() {
    vnc::GatewayOptions gateway{.address = m_options.address.toStdString(),
                                .port = m_options.port,
                                .vncSocket = m_display.vncSocket(),
                                .files = pageFiles()};
    if (m_options.address == u"0.0.0.0" || m_options.address == u"::")
        for (const classroom::LocalAddress& each : classroom::localAddresses())
            gateway.otherHosts.push_back(each.address);
    gateway.textReceived = [this](const std::string& text) {
        const QJsonObject message = QJsonDocument::fromJson(QByteArray::fromStdString(text)).object();
        QMetaObject::invokeMethod(this, [this, message] { receive(message); });
    };
    gateway.disconnected = [this] { QMetaObject::invokeMethod(this, [this] { m_stateTimer.stop(); }); };
    auto started = vnc::Gateway::start(std::move(gateway));
    if (!started) return started.error();
    m_gateway = std::move(*started);
    if (!QDir().mkpath(m_options.sharedFolder))
        return base::sayError(
            base::Errc::ioError,
            {RAFTARIUM_TEXT("Browser", "cannot create the shared folder {0}; choose another with --shared-folder"),
             {m_options.sharedFolder.toStdString()}});
    Platform::useBrowser(m_options.sharedFolder);

    const auto startTimer = qOverload<>(&QTimer::start);
    const QScreen* screen = QGuiApplication::primaryScreen();
    connect(screen, &QScreen::geometryChanged, &m_arrangeTimer, startTimer);
    connect(screen, &QScreen::logicalDotsPerInchChanged, &m_arrangeTimer, startTimer);
    connect(QGuiApplication::clipboard(), &QClipboard::dataChanged, this, [this] {
        if (!m_inserting) send({{"copy", QGuiApplication::clipboard()->text()}});
    });
    qGuiApp->installEventFilter(this);
    return {};
}

void BrowserTab::announce() const {
    const auto say = [](const char* text) { return QCoreApplication::translate("Browser", text); };
    const bool isLoopback = m_options.address.startsWith(u"127.") || m_options.address == u"::1";
    advise(say(QT_TRANSLATE_NOOP("Browser", "Open this address in your browser, and keep it private:")));
    std::printf("%s\n", m_gateway->url().c_str());
    std::fflush(stdout);
    if (isLoopback && qEnvironmentVariableIsSet("SSH_CONNECTION"))
        advise(say(QT_TRANSLATE_NOOP(
                       "Browser",
                       "If you have no tunnel yet, run this on your own computer: ssh -N -L %1:%2:%1 THIS-SERVER"))
                   .arg(m_gateway->port())
                   .arg(m_options.address.contains(u':') ? QStringLiteral("[::1]") : m_options.address));
    if (!isLoopback && !Platform::inContainer())
        advise(say(QT_TRANSLATE_NOOP("Browser",
                                     "Warning: there is no TLS, so anyone who can read this network’s traffic can "
                                     "take over your account. An SSH tunnel is safer than --listen.")));
    if (!Platform::inContainer())
        advise(say(QT_TRANSLATE_NOOP("Browser", "Files are opened and saved in %1.")).arg(m_options.sharedFolder));
    if (!QFileInfo(m_options.sharedFolder).isWritable())
        advise(say(QT_TRANSLATE_NOOP("Browser",
                                     "Warning: the shared folder %1 is not writable, so nothing can be saved there. "
                                     "Change its owner or permissions."))
                   .arg(m_options.sharedFolder));
    // Compose cannot tell that ~/Raftarium is the checkout ~/raftarium. It passes no language, so this has both.
    if (Platform::inContainer() && QDir(m_options.sharedFolder).exists(QStringLiteral("packaging/in_container.sh")))
        advise(QStringLiteral(
            "Warning: the shared folder is Raftarium's source folder, so deleting the source would delete your files. "
            "Add this line to the file .env there, start again, and move your files to the new folder:\n"
            "警告：共享文件夹就是 Raftarium 的源码文件夹，删除源码会同时删除你的文件。"
            "请在其中的 .env 文件里加入下面这一行，重新启动，再把文件移到新文件夹：\n"
            "RAFTARIUM_SHARED_FOLDER=~/Raftarium-shared"));
    advise(say(QT_TRANSLATE_NOOP("Browser", "Press Ctrl+C to stop Raftarium and its nodes.")));
}

bool BrowserTab::eventFilter(QObject* object, QEvent* event) {
    if (!object->isWindowType()) return false;
    switch (event->type()) {
        case QEvent::Show:
        case QEvent::Hide:
            m_arrangeTimer.start();
            return false;
        case QEvent::CursorChange:
            return false;
        case QEvent::KeyPress:
            if (static_cast<QKeyEvent*>(event)->key() != Qt::Key_Paste) return false;
            insertText(static_cast<QWindow&>(*object));
            return true;
        default:
            return false;
    }
}

// The page sends pasted and composed text as a message, and then presses the Paste key to mark its place in the input.
void BrowserTab::insertText(QWindow& window) {
    QCoreApplication::sendPostedEvents(this, QEvent::MetaCall);  // the key may have overtaken its message
    if (m_pendingText.isEmpty()) return;
    const QScopedValueRollback inserting(m_inserting, true);
    QGuiApplication::clipboard()->setText(m_pendingText.takeFirst());
    QKeyEvent paste(QEvent::KeyPress, Qt::Key_V, Qt::ControlModifier);
    QCoreApplication::sendEvent(&window, &paste);
}

void BrowserTab::receive(const QJsonObject& message) {
    if (message.contains(u"connected")) {
        m_pendingText.clear();
        m_sentState = {};
        // Qt does not signal every change, such as the deletion of a focused field.
        constexpr int kStateIntervalMs = 50;
        m_stateTimer.start(kStateIntervalMs);
        if (m_onLanguage) m_onLanguage(message[u"language"].toString());
    }
    if (message.contains(u"text")) m_pendingText.append(message[u"text"].toString());
    if (!message.contains(u"scale")) return;
    if (const base::Status set = m_display.setScale(std::clamp(message[u"scale"].toDouble(), 1.0, 4.0)); !set)
        complain(set.error());
}

void BrowserTab::send(const QJsonObject& message) {
    m_gateway->sendText(QJsonDocument(message).toJson(QJsonDocument::Compact).toStdString());
}

void BrowserTab::sendState() {
    const QWindow* window = frontWindow();
    // A window that has just appeared gets no keys until the X server has given it the focus.
    if (window == nullptr || window != QGuiApplication::focusWindow()) return;
    const QRectF caret = QGuiApplication::inputMethod()->cursorRectangle();
    const QJsonObject state{{"title", window->title()},
                            {"cursor", cssCursor(window->cursor().shape())},
                            {"caret", typesText() ? QJsonArray{caret.x(), caret.y(), caret.height()} : QJsonValue()}};
    if (std::exchange(m_sentState, state) != state) send({{"state", state}});
}

void BrowserTab::arrangeWindows() {
    const QRect screen = QGuiApplication::primaryScreen()->geometry();
    for (QWindow* window : QGuiApplication::topLevelWindows()) {
        if (!window->isVisible()) continue;
        // Zooming changes only the scale, and Qt does not lay out a window again unless its size in pixels changes.
        window->setGeometry(screen.adjusted(0, 0, -1, -1));
        // At a fractional scale, the last row and column may be unpainted, so they go beyond the screen.
        const int overhang = window->devicePixelRatio() == std::floor(window->devicePixelRatio()) ? 0 : 1;
        window->setGeometry(screen.adjusted(0, 0, overhang, overhang));
    }
    if (QWindow* front = frontWindow()) front->requestActivate();
}

}  // namespace raftarium::gui
