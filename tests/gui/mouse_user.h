// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MouseUser starts the whole app at 1280×720 in an empty home folder, uses it with the mouse, and counts the gestures.
#pragma once

#include "gui/app/startup/application.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/ring/draw_client_rows.h"
#include "gui/views/ring/stage_item.h"
#include "tests/gui/layout/cheap_frames.h"
#include "tests/gui/layout/window_contents.h"
#include "tests/gui/layout/window_faults.h"
#include "tests/gui/scene.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <functional>

namespace raftarium::test {

class MouseUser {
public:
    bool paints = false;  // otherwise the window is only laid out

    // Without arguments, the app starts on its welcome screen.
    bool start(const QStringList& arguments = {}) {
        for (const char* name : {"XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_RUNTIME_DIR"})
            qputenv(name, m_home.path().toUtf8());
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_home.path());
        auto options = gui::parseOptions(QStringList("raftarium") + arguments);
        if (!options.ok()) return false;
        options->size = QSize(1280, 720);
        quit();
        m_app = std::make_unique<gui::Application>(*options, m_language);
        if (window() == nullptr) return false;
        if (!paints) useCheapFrames(*window());
        return m_app->open().ok() && QTest::qWaitForWindowExposed(window());
    }
    ~MouseUser() { quit(); }
    void quit() {
        if (const auto app = std::move(m_app)) (void)app->close();
    }
    QString path(const QString& name) const { return QDir(m_home.path()).filePath(name); }

    QQuickWindow* window() const { return m_app->window(); }
    gui::Session& session() const { return *window()->property("session").value<gui::Session*>(); }
    gui::StageItem& stage() const { return *gui::findItem<gui::StageItem>(window()->contentItem()); }
    int gestures() const { return m_gestures; }

    // Returns the visible, enabled control with this label or object name. Popups come first.
    QQuickItem* control(const QString& label, QQuickItem* from = nullptr) const {
        if (from == nullptr) from = window()->contentItem();
        if (!from->isVisible() || !from->isEnabled()) return nullptr;
        if (from->objectName() == label || from->property("text") == label) return from;
        QList<QQuickItem*> children = from->childItems();
        std::ranges::stable_sort(children, std::greater(), &QQuickItem::z);
        for (QQuickItem* child : children)
            if (QQuickItem* found = control(label, child)) return found;
        return nullptr;
    }
    void clickAt(QPoint point) {
        ++m_gestures;
        QTest::mouseClick(window(), Qt::LeftButton, {}, point);
    }
    bool click(const QString& label) {
        if (!QTest::qWaitFor([&] { return control(label) != nullptr; }, gui::kWithinMs)) {
            qWarning().noquote() << "There is no" << label << "among:" << textsBelow(*window()->contentItem());
            return false;
        }
        window()->grabWindow();  // finishes the layout
        clickAt(centerOf(*control(label)));
        return true;
    }
    bool choose(const QString& node, const QString& entry) {
        clickAt(nodeAt(node));
        // A submenu opens when the pointer rests on it.
        for (const char* submenu : {"Send request", "More"}) {
            if (!QTest::qWaitFor([&] { return control("More") != nullptr; }, gui::kWithinMs) || control(entry)) break;
            window()->grabWindow();
            if (control(submenu) == nullptr || entry.contains(" here") != (QLatin1String(submenu) != "More")) continue;
            QTest::mouseMove(window(), centerOf(*control(submenu)));
            break;
        }
        return click(entry);
    }
    // Clicks a slider at this share of its length.
    bool slide(const QString& name, qreal share) {
        if (!QTest::qWaitFor([&] { return control(name) != nullptr; }, gui::kWithinMs)) return false;
        window()->grabWindow();
        const QQuickItem* item = control(name);
        clickAt(item->mapToScene({1 + share * (item->width() - 2), item->height() - 10}).toPoint());
        return true;
    }
    static QPoint centerOf(const QQuickItem& item) { return item.mapToScene(item.boundingRect().center()).toPoint(); }
    QString caption() const { return control("caption")->property("text").toString(); }
    bool stageShows(const QString& text) const {
        return std::ranges::count(stage().shapes().texts(), text, &gui::LetteredText::text) > 0;
    }
    void drag(QPoint from, QPoint to) {
        ++m_gestures;
        QTest::mousePress(window(), Qt::LeftButton, {}, from);
        for (int step = 1; step <= 8; ++step) QTest::mouseMove(window(), from + (to - from) * step / 8);
        QTest::mouseRelease(window(), Qt::LeftButton, {}, to);
    }
    // Draws a short line across the links of this node.
    void cutOff(const QString& node) {
        const QPointF center = nodeAt(node), middle = stage().mapToScene(stage().layout().middle);
        const auto& places = stage().layout().places;
        const auto place = static_cast<std::size_t>(stage().scene().frame().names.indexOf(node));
        QPointF along =
            places[(place + 1) % places.size()].centre - places[(place + places.size() - 1) % places.size()].centre;
        along /= std::hypot(along.x(), along.y());
        const QPointF through = center + (middle - center) * 0.4;
        for (int reach = 10; reach < 200; reach += 5) {
            const QPointF from = stage().mapFromScene(through - along * reach);
            if (QStringList{"", "link"}.contains(stage().at(from.x(), from.y()).value("kind").toString()))
                return drag((through - along * reach).toPoint(), (through + along * 80).toPoint());
        }
    }

    QPoint nodeAt(const QString& name) const { return stage().mapToScene(stage().centreOf(name)).toPoint(); }
    QPoint clientAt(std::size_t index) const {
        return stage().mapToScene(stage().layout().clients.at(index).card.center()).toPoint();
    }
    // Returns the lines of a client's row or card, as far as there is room for them.
    QString card(const QString& name) const {
        const gui::StageItem& item = stage();
        const gui::StageFrame& frame = item.scene().frame();
        const auto& clients = frame.clients;
        const std::size_t rows =
            frame.board == nullptr ? 0 : gui::clientRowsOf(*frame.board, clients.size()).rows.size();
        for (std::size_t i = 0; i < item.layout().clients.size(); ++i)
            if (clients[i].name == name && (i < rows || item.layout().clients[i].detail == gui::CardDetail::full))
                return QStringList{clients[i].request, clients[i].outcome.text, clients[i].outcome.detail}.join(" | ");
        return {};
    }

    QString cards() const {
        QStringList all;
        for (const auto& client : stage().scene().frame().clients) all << client.name + ": " + card(client.name);
        return all.join("; ");
    }

    gui::Card selectionCard() const {
        const auto& placed = stage().scene().selectionCard();
        return placed ? placed->layout.card() : gui::Card();
    }

    void useLanguage(const QString& name) { m_language.use(name); }

    // Checks both themes and languages, and saves the pictures if RAFTARIUM_SCREENSHOTS names a folder.
    // `checkEnglish` is called for each theme, once its English layout is finished.
    QString layoutFaults(const QString& name, const std::function<void()>& checkEnglish = {}) {
        QStringList faults;
        QTest::mouseMove(window(), {1, 1});
        gui::Theme::instance()->setReducedMotion(true);
        for (const char* language : {"zh_CN", "en"}) {
            m_language.use(language);
            session().retranslate();
            for (const bool switchesTheme : {false, true}) {
                if (switchesTheme) gui::Theme::instance()->toggle();
                const char* const theme = gui::Theme::instance()->dark() ? "night" : "projector";
                const QString variant = QStringList{name, language, theme}.join('-');
                for (const QString& fault : windowFaults(*window())) faults << variant + ": " + fault;
                if (checkEnglish && qstrcmp(language, "en") == 0) checkEnglish();
                if (const QString folder = qEnvironmentVariable("RAFTARIUM_SCREENSHOTS"); !folder.isEmpty())
                    window()->grabWindow().save(folder + '/' + variant + ".png");
            }
        }
        return faults.join('\n');
    }

private:
    static QString textsBelow(const QQuickItem& root) {
        QStringList texts;
        for (QList<QQuickItem*> items = root.childItems(); !items.isEmpty();)
            if (const QQuickItem* item = items.takeFirst(); item->isVisible()) {
                texts << item->property("text").toString();
                items << item->childItems();
            }
        texts.removeDuplicates();
        return texts.join(" | ");
    }

    QTemporaryDir m_home;
    gui::Language m_language;
    std::unique_ptr<gui::Application> m_app;
    int m_gestures = 0;
};

}  // namespace raftarium::test
