// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/window/window.h"

#include "gui/app/startup/options.h"
#include "gui/kit/theme/clip.h"
#include "gui/kit/theme/double_tap.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/models/platform.h"
#include "gui/session/models/text/language.h"
#include "gui/views/host/view_list.h"

#include <QGuiApplication>
#include <QImage>
#include <QLibrary>
#include <QMouseEvent>
#include <QOffscreenSurface>
#include <QOpenGLContext>
#include <QOpenGLFunctions>
#include <QQmlComponent>
#include <QQuickItem>

#include <cstdio>
#include <cstdlib>

#ifdef __SANITIZE_ADDRESS__
// This keeps the OpenGL driver loaded until exit. Otherwise, LeakSanitizer reports what only its globals point to.
extern "C" [[gnu::visibility("default")]] int dlclose(void* /*library*/) noexcept { return 0; }
#endif

namespace raftarium::gui {

namespace {

void leaveTextField(const QQuickWindow& window, QPointF pressed) {
    QQuickItem* item = window.activeFocusItem();
    if (!item || !item->flags().testFlag(QQuickItem::ItemAcceptsInputMethod)) return;
    // A field may name a larger area in which it keeps the focus.
    const QQuickItem* area = item->property("focusArea").value<QQuickItem*>();
    if (area == nullptr) area = item;
    if (!area->contains(area->mapFromScene(pressed))) item->setFocus(false, Qt::MouseFocusReason);
}

// A command that is typed beside the Console would otherwise run one-letter shortcuts, such as K for Kill.
void focusConsoleForLetter(const QQuickWindow& window, const QKeyEvent& pressed) {
    if (pressed.key() < Qt::Key_A || pressed.key() > Qt::Key_Z || pressed.modifiers() != Qt::NoModifier) return;
    auto* const input = window.property("consoleInput").value<QQuickItem*>();
    if (input == nullptr || typesText()) return;
    for (const QQuickItem* item = window.activeFocusItem(); item != nullptr; item = item->parentItem())
        if (item->inherits("QQuickPopupItem")) return;
    input->forceActiveFocus(Qt::ShortcutFocusReason);
}

// Qt aborts if it creates a context on an X server with GLX while no driver can be loaded.
bool lacksGlxDriver() {
    const auto* x11 = qGuiApp->nativeInterface<QNativeInterface::QX11Application>();
    if (x11 == nullptr || x11->display() == nullptr || qgetenv("QT_XCB_GL_INTEGRATION") == "xcb_egl") return false;
    const auto getConfigs = reinterpret_cast<void* (*)(Display*, int, int*)>(
        QLibrary::resolve(QStringLiteral("GLX"), 0, "glXGetFBConfigs"));
    if (getConfigs == nullptr) return false;
    int count = 0;
    std::free(getConfigs(x11->display(), 0, &count));
    return count == 0;
}

// OpenGL that is emulated on the CPU repaints the whole window for every frame, whereas Qt's software renderer repaints
// only what has changed.
bool hasAcceleratedOpenGl() {
    QOpenGLContext context;
    if (lacksGlxDriver() || !context.create()) return false;
    QOffscreenSurface surface;
    surface.setFormat(context.format());
    surface.create();
    if (!surface.isValid() || !context.makeCurrent(&surface) || context.format().majorVersion() < 2) return false;
    const QByteArray renderer(reinterpret_cast<const char*>(context.functions()->glGetString(GL_RENDERER)));
    return !renderer.contains("llvmpipe") && !renderer.contains("softpipe");
}

}  // namespace

void chooseRenderer() {
    const bool display = qEnvironmentVariableIsSet("DISPLAY") || qEnvironmentVariableIsSet("WAYLAND_DISPLAY");
    const bool offscreen = qEnvironmentVariable("QT_QPA_PLATFORM").startsWith(QLatin1String("offscreen"));
    if (!offscreen || display || qEnvironmentVariableIsSet("QSG_RHI_BACKEND")) return;
    QQuickWindow::setGraphicsApi(QSGRendererInterface::Software);
}

void checkRenderer() {
    const auto api = QQuickWindow::graphicsApi();
    const bool chosen = qEnvironmentVariableIsSet("QSG_RHI_BACKEND") || qEnvironmentVariableIsSet("QT_QUICK_BACKEND");
    if (chosen || (api != QSGRendererInterface::Unknown && api != QSGRendererInterface::OpenGL)) return;
    if (hasAcceleratedOpenGl()) return;
    QQuickWindow::setGraphicsApi(QSGRendererInterface::Software);
}

bool forcesReducedMotion() {
    return QGuiApplication::platformName() == QLatin1String("offscreen") &&
           QQuickWindow::graphicsApi() == QSGRendererInterface::Software;
}

std::shared_ptr<QQmlEngine> windowEngine() {
    static std::weak_ptr<QQmlEngine> current;
    if (auto engine = current.lock()) return engine;
    auto engine = std::make_shared<QQmlEngine>();
    QObject::connect(engine.get(), &QQmlEngine::exit, qApp, &QCoreApplication::exit, Qt::QueuedConnection);
    engine->addImportPath(QStringLiteral("qrc:/qt/qml"));
    current = engine;
    return engine;
}

MainWindow::MainWindow(WindowContent& content, ClusterOpener* opener, const QSize& size) : m_content(content) {
    QCoreApplication::instance()->installEventFilter(this);
    Clip::setRunnable(&Actions::runnable);
    if (forcesReducedMotion()) Theme::instance()->setReducedMotion(true);
    QVariantMap properties{{QStringLiteral("content"), QVariant::fromValue(&content)},
                           {QStringLiteral("opener"), QVariant::fromValue(opener)}};
    Settings& settings = *content.session()->settings();
    properties.insert(
        size.isValid() ? QVariantMap{{QStringLiteral("width"), size.width()}, {QStringLiteral("height"), size.height()}}
                       : WindowPlacement::initialProperties(settings));
    m_engine->setUiLanguage(Language::current());
    m_engine->retranslate();  // singletons may be older than the language
    QQmlComponent component(m_engine.get(), QUrl(QStringLiteral("qrc:/qt/qml/Raftarium/App/Main.qml")));
    if (component.isReady()) m_window = qobject_cast<QQuickWindow*>(component.createWithInitialProperties(properties));
    if (m_window == nullptr)
        qWarning().noquote() << component.errorString();
    else if (m_engine->incubationController() == nullptr)  // without one, lists create their hidden rows at once
        m_engine->setIncubationController(m_window->incubationController());
    if (m_window != nullptr && !size.isValid() && !Platform::inBrowser()) new WindowPlacement(*m_window, settings);
}

MainWindow::~MainWindow() {
    QCoreApplication::instance()->removeEventFilter(this);
    delete m_window;
    m_engine->collectGarbage();
}

bool MainWindow::eventFilter(QObject* object, QEvent* event) {
    if (event->type() == QEvent::LanguageChange && object == QCoreApplication::instance()) {
        m_engine->setUiLanguage(Language::current());
        m_engine->retranslate();
        m_content.retranslate();
    }
    if (deliverDoubleTap(*object, *event)) return true;
    if (event->type() == QEvent::MouseButtonPress && m_window && object == m_window)
        leaveTextField(*m_window, static_cast<QMouseEvent*>(event)->position());
    if (event->type() == QEvent::ShortcutOverride && m_window && object == m_window)  // it precedes each key press
        focusConsoleForLetter(*m_window, *static_cast<QKeyEvent*>(event));
    return QObject::eventFilter(object, event);
}

QJsonObject MainWindow::shown() const {
    const QString workspace = m_window->property("workspace").toString();
    QJsonObject shown{
        {QStringLiteral("workspace"), workspace},
        {QStringLiteral("view"), ViewList::names().value(m_window->property("picture").toInt())},
        {QStringLiteral("theme"), Theme::instance()->dark() ? QStringLiteral("night") : QStringLiteral("projector")}};
    // Scripts that predate the workspaces expect "tab": "wal" after --wal.
    if (tabNames().contains(workspace))
        shown[QStringLiteral("tab")] = workspace;
    else if (m_window->property("inspectorShown").toBool())
        shown[QStringLiteral("tab")] = tabNames().value(m_window->property("tab").toInt());
    return shown;
}

bool MainWindow::isLoading() const {
    const EntryOutcomes* outcomes = m_content.session()->links()->outcomes();
    const auto* workspace = m_window->property("workspaceItem").value<QQuickItem*>();
    return m_content.session()->offline()->state() == OfflineSource::Loading || (outcomes && outcomes->loading()) ||
           (workspace && workspace->property("busy").toBool());
}

base::Status MainWindow::save(const QString& path) const {
    const QImage image = m_window->grabWindow();
    if (image.isNull())
        return base::sayError(base::Errc::internal,
                              {RAFTARIUM_TEXT("Window", "The window could not be drawn. Is a display available?"), {}});
    if (!image.scaled(m_window->size(), Qt::IgnoreAspectRatio, Qt::SmoothTransformation).save(path))
        return base::sayError(
            base::Errc::ioError,
            {RAFTARIUM_TEXT("Window",
                            "Cannot write {0}. Check that the folder exists and that the file name ends in .png."),
             {path.toStdString()}});
    return {};
}

}  // namespace raftarium::gui
